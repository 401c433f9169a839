# Runs the program in the arguments with this process's pid, and terminates it once standard input
# is closed, which happens when the supervisor exits. In the watching subshell, "$$" is still the
# program's pid. The subshell terminates it only if it is still the subshell's parent.
exec 3<&0
(
  trap '' INT HUP
  cat <&3 >/dev/null
  if [ -r /proc/self/stat ]; then
    read -r _ _ _ parent _ </proc/self/stat
  else
    parent=$(ps -o ppid= -p "$(exec sh -c 'echo $PPID')" | tr -d ' ')
  fi
  if [ "$parent" = "$$" ]; then kill "$$"; fi
) &
exec 3<&-
exec "$@" </dev/null
