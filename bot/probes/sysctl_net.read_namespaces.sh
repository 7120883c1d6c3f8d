
set -- $PLAN
while [ $# -ge 2 ]; do
  echo "in $1"; nsenter -t "$2" -n grep -sH '' $keys
  status=$?
  [ $status -le 2 ] || exit $status
  shift 2
done
:
