# Fails unless a real server is known to be unused. Its arguments are those of judge_use.

verdict=$(judge_use "$@") || {
  echo "the IPVS counters of $3 could not be read"
  exit 1
}
case " $IN_USE " in
  *" ${verdict% *} "*)
    echo "$3 is in use now (${verdict% *}: ${verdict#* }), so it was not removed"
    exit 1
    ;;
esac
