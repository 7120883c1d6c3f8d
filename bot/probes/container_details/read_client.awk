# Describes a process. The input is its working directory, and then one argument per line.

{ word[NR - 1] = $0 }
END {
  command = describe_command(word, NR - 1)
  if (command != "") print command, "cwd=" escape(word[0])
}
