# Finds the legacy and nft variants of iptables-save.

find_savers() { # ip or ip6; puts the programs that print the rules of its tables into $legacy and $modern
  legacy= modern=
  [ ! -x "$(command -v "${1}tables-legacy-save")" ] || legacy=${1}tables-legacy-save
  [ ! -x "$(command -v "${1}tables-nft-save")" ] || modern=${1}tables-nft-save
  case $(readlink -f "$(command -v "${1}tables-save")") in
    '') ;; *nft*) [ -n "$modern" ] || modern=${1}tables-save ;; *) [ -n "$legacy" ] || legacy=${1}tables-save ;;
  esac
}
