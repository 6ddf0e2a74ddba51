# what: no line of a demo has both a tick and FAIL: a reader cannot tell whether the thing held (23 of 179 lines are so).
# source: how any test report is read
loupe demo cap > out.txt 2>&1 || exit 2
if grep '✓.*FAIL' out.txt; then exit 1; fi
