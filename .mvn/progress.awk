# Describes how far a build is, from Maven's output so far.
/^\[INFO\] Trainyard.* \[jar\]/ { modules++ }
/^\[INFO\] Building jar: / { built++ }
/^\[INFO\] Downloaded from / && match($0, /\([0-9.]+ [kM]B/) {
  split(substr($0, RSTART + 1, RLENGTH - 1), size, " ")
  megabytes += size[2] == "MB" ? size[1] : size[1] / 1000
}
END {
  printf "%s", modules ? (built + 0) " of " modules " modules built" : "starting Maven"
  if (megabytes >= 1) printf ", %d MB downloaded", megabytes
}
