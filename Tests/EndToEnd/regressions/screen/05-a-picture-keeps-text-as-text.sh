# what: a scripted session becomes a well-formed SVG with its text in it, and users' text stays text
# source: docs/reference/screen.md
printf '%s\n' '\pane kv.wal' 'SET greeting "<script>&amp;</script>"' 'GET greeting' >s.kv
loupe run s.kv --seed 1 --clock virtual --svg s.svg >/dev/null || exit 1
python3 - <<'END'
import xml.etree.ElementTree as tree
root = tree.parse("s.svg").getroot()
assert not [node for node in root.iter() if node.tag.endswith("script")]
assert "<script>&amp;</script>" in "".join(root.itertext())
END
