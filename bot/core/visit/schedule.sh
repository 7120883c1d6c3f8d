# Collects the probe files of a visit, works out which probes run in which sample, and runs them.
# shellcheck disable=SC2154,SC2034 # shared with other parts of the program: nl, uid, cs, sent, needs_namespaces, began, alone

sent='sent_lib sent_awk_lib sent_UNPRIVILEGED sent_strict' sent_strict=' '
rank0= rank1= rank2= rank3= added=0 longest_timeout=0 largest_output=0
files1= files2= files3= more1= more2= more3= needs_namespaces= needs_sizes= separate_sections=
skips1=$SKIP_NOTHING skips2=$SKIP_NOTHING skips3=$SKIP_NOTHING

# Adds a gather function's input to filesN, skipsN and moreN of sample N.
# Arguments: sample, file patterns, lines to skip, code for more lines.
add_files() {
  add_sample=$1 add_patterns=$2 add_skips=$3 add_more=$4
  eval "known_patterns=\$files$add_sample"
  [ -z "$add_skips" ] || eval "skips$add_sample=\$skips$add_sample\|\$add_skips"
  [ -z "$add_more" ] || eval "more$add_sample=\$more$add_sample\$add_more\$nl"
  new_patterns=
  for file in $add_patterns; do case $known_patterns in *" $file "*) ;; *) new_patterns="$new_patterns$file " ;; esac done
  [ -z "$new_patterns" ] || eval "files$add_sample=\${known_patterns:- }\$new_patterns"
}

# Registers a probe for the visit.
# A probe file assigns its code to variables, and calls this function with their names. Shells copy long words slowly.
# Traits: a runs alone, e is strict (an error message is a failure), g gathers, n needs namespaces, r needs root, s needs sizes.
add_probe() {
  probe_name=$1 probe_rank=$2 probe_samples=$3 probe_seconds=$4 probe_bytes=$5 probe_traits=$6 probe_idle=$7
  probe_triggers=$8 probe_files=$9 probe_first=${10} probe_skips=${11} probe_more=${12} probe_variables=${13}
  case $uid:$probe_traits in 0:*a*) ;; *r*a*) return ;; esac
  case $probe_traits in *e*) sent_strict="$sent_strict$probe_name " ;; esac
  case $probe_traits in *n*) needs_namespaces=yes ;; esac
  case $probe_traits in
    *a*)
      separate_sections="${separate_sections}section $probe_name 1 $probe_seconds $probe_bytes$nl"
      return
      ;;
  esac
  eval "rank$probe_rank=\"\$rank$probe_rank \$probe_name\""
  eval "about_$probe_name=\"\$probe_samples \$probe_seconds \$probe_bytes \$probe_traits\""
  eval "idles_$probe_name=\$probe_idle triggers_$probe_name=\$probe_triggers"
  sent="$sent $probe_variables" added=$((added + 1))
  [ "$probe_seconds" -le $longest_timeout ] || longest_timeout=$probe_seconds
  [ "$probe_bytes" -le $largest_output ] || largest_output=$probe_bytes
  case $probe_traits in *s*) needs_sizes=yes ;; esac
  case $probe_traits in *g*) ;; *) return ;; esac
  eval "files_$probe_name=\"\$probe_files \$probe_first\""
  eval "skips_$probe_name=\${probe_skips:-\$SKIP_NOTHING} more_$probe_name=\$probe_more"
  set -f
  add_files 1 "$probe_files $probe_first" "$probe_skips" "$probe_more"
  for later_sample in 2 3; do
    case $probe_samples in *$later_sample*) add_files $later_sample "$probe_files" "$probe_skips" "$probe_more" ;; esac
  done
  set +f
}

# Appends a sample to $steps, for the batch, and to $retries, for the sections that the batch does not complete.
# Arguments: number, hundredths of a second between samples.
plan_sample() {
  number=$1 sample_interval=$2
  times="$((sample_interval * (number - 1))) $((sample_interval / 2))"
  next_due="\$(( began + $sample_interval * $number ))"
  names= gathering= baselines= sections= idles= triggers= busy= always= watch=
  [ "$number" != 3 ] || next_due=0
  for name in $rank0 $rank1 $rank2 $rank3; do
    eval "set -- \$about_$name \"\$idles_$name\" \"\$triggers_$name\""
    probe_samples=$1 probe_seconds=$2 probe_bytes=$3 probe_traits=$4 probe_idle=$5 probe_triggers=$6
    case $uid:$probe_traits in 0:*) ;; *r*) continue ;; esac
    case $number:$probe_samples:$probe_traits in 1:3:*g*) baselines="$baselines $name" ;; esac
    case $probe_samples in *$number*) ;; *) continue ;; esac
    names="$names $name" idles="$idles $probe_idle" triggers="$triggers $probe_triggers"
    sections="${sections}section $name $number $probe_seconds $probe_bytes$nl"
    case $probe_traits in *g*) gathering="$gathering $name" ;; esac
    case "$rank2$rank3 " in *" $name "*) watch="export NEXT_SAMPLE=$next_due$nl" ;; esac
    [ -n "$probe_idle" ] || busy=yes
    [ -n "$probe_triggers" ] || always=yes
  done
  [ -n "$names" ] || return 0
  sample_code="${watch}take_sample $number \"\$files$number\" \"\$skips$number\" \"\$more$number\""
  sample_code="$sample_code '$gathering' '$baselines' '$names'"
  [ "$number" = 1 ] || sample_code="wait_until $times$nl$sample_code" retries="${retries}pause $times$nl"
  # Nothing is waited for while all probes are idle, and the middle sample is skipped if it cannot find anything new.
  [ "$number" = 1 ] || [ -n "$busy" ] || sample_code="! any_carried$idles || $sample_code"
  [ "$number" != 2 ] || [ -n "$always" ] ||
    sample_code="if any_carried$triggers; then $sample_code; else skip_sample 2 '$names'; fi"
  steps=$steps$sample_code$nl retries=$retries$watch$sections
}

# Runs the registered probes, and prints their sections and the final mark.
# Arguments: hundredths of a second between samples.
run_visit() {
  steps="now; began=\$cs last=\$cs$nl${needs_namespaces:+sized=$needs_sizes; find_namespaces \$self}$nl" retries=
  for sample in 1 2 3; do plan_sample $sample "$1"; done
  now
  began=$cs last=$cs
  if [ $added -le 1 ]; then
    alone=yes
  else
    [ $((longest_timeout *= 2)) -le "$BATCH_SECONDS" ] || longest_timeout=$BATCH_SECONDS
    run_batch $((($1 * 2 + 99) / 100 + longest_timeout * ${timeout_factor:-1})) $((largest_output * 6)) "$steps"
  fi
  eval "$retries$separate_sections"
  printf '\n%s.\n' "$mark"
}
