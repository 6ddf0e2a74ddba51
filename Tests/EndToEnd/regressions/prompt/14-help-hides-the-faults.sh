# what: the overview of \help leads to the 18 commands that stop nodes, cut links and advance time
# source: README: \help gives a list of commands; docs/reference/commands.md has ten groups, the overview nine
loupe -c '\help' | grep -qE 'faults|\\stop|\\partition' || { echo 'the overview has no way to \stop or \partition'; exit 1; }
