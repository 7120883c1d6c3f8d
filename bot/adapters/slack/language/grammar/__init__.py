"""The grammar of requests that change state. A request counts only if the grammar accounts for each of its words."""
