# Reduces a command of Docker, Podman or Compose to what identifies its containers. Other arguments may be secret.

# Returns a value as one word.
function escape(value) {
  gsub(/[^!-~]/, "?", value)
  return substr(value, 1, 400)
}

# Returns "program=… verb=…" and the names in word[1] to word[count], or "" for a command that is of no interest.
function describe_command(word, count,   k, name, program, verb, found, option, value) {
  for (k = 1; k <= count; k++) {
    name = option = word[k]
    sub(/.*\//, "", name)
    value = sub(/=.*/, "", option) ? substr(word[k], length(option) + 2) : word[k + 1]
    if (program == "") {
      if (name ~ /^(docker|podman)(-compose)?$/) program = name ~ /compose/ ? "compose" : name
    } else if (verb == "") {
      if (word[k] == "compose") program = "compose"
      if (word[k] ~ /^(exec|build|buildx|system|network|volume|image)$/) return ""
      if (word[k] ~ /^(run|start|attach|up|wait|logs|stop|kill|rm|down)$/) verb = word[k]
      if (option ~ /^(-p|--project-name)$/) found = found " project=" escape(value)
      if (option ~ /^(-f|--file)$/) found = found " file=" escape(value)
      if (option == "--project-directory") found = found " directory=" escape(value)
      if (word[k] ~ /^(-p|--project-name|-f|--file|--project-directory|--profile)$/) k++
    } else if (verb == "run") {
      if (option == "--name" && found !~ / name=/) found = found " name=" escape(value)
    } else if (word[k] ~ /^[;&|]/) {
      break
    } else if (word[k] ~ /^[A-Za-z0-9][A-Za-z0-9_.-]*;?$/) {
      found = found " name=" escape(word[k])
      if (sub(/;$/, "", found)) break
    }
  }
  return verb == "" ? "" : "program=" program " verb=" verb found
}
