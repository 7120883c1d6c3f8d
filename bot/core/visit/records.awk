# Functions that read the records in $CARRY, and those that earlier gather functions have added to CARRIED.

BEGIN {
  LINES = split(ENVIRON["CARRY"], CARRIED, "\n")
}

# Returns the number of records with a name, and puts the text after each name into records[1], records[2] and so on.
function read_records(name, records,   k, count) {
  split("", records)
  for (k = 1; k <= LINES; k++) {
    if (index(CARRIED[k] " ", name " ") == 1) records[++count] = substr(CARRIED[k], length(name) + 2)
  }
  return count + 0
}

# Returns whether there is a record with a name.
function has_record(name,   records) { return read_records(name, records) > 0 }

# Returns the number of records with a name, and stores their second and third fields by their first. The last record
# wins. The array `third` is optional.
function index_records(name, second, third,   records, count, k, word) {
  count = read_records(name, records)
  for (k = 1; k <= count; k++) {
    split(records[k], word, " ")
    second[word[1]] = word[2]
    third[word[1]] = word[3]
  }
  return count
}
