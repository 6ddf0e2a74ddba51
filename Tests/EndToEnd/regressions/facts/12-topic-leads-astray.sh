# what: BASE, which \guide ideas lists, is explained by \help, and `loupe learn BASE` does not start the lesson on base62 codes.
# source: \guide ideas: BASE is eventual consistency

status=0
if echo quit | loupe learn BASE 2>&1 | head -3 | grep -q 'URL shortener' && ! echo quit | loupe learn BASE 2>&1 | grep -Eqi 'conflicts|eventual|CAP'; then
  echo "loupe learn BASE starts the URL shortener"; status=1
fi
loupe -c '\help BASE' 2>&1 | grep -qi eventual || { echo "\\help BASE explains nothing"; status=1; }
exit $status
