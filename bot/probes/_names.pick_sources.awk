
{ sub(/#.*/, ""); sub(/:/, " ") }
$1 == "hosts" { for (i = 2; i <= NF; i++) if ($i ~ /^(files|dns)$/ && !seen[$i]++) sources = sources " " $i }
END { print (sources == "" ? " files dns" : sources) }
