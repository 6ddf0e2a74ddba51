# what: An exported workbook opens in openpyxl, and so in pandas.read_excel: each <fill> of its styles has a pattern.
# source: openpyxl 3.1, run: load_workbook raises "expected <class Fill>" for an empty <fill/>
loupe --family sql -c '\export SELECT 1 AS id to one.xlsx' || exit 1
"$PYTHON" - <<'END'
import sys, zipfile, xml.etree.ElementTree as tree
styles = tree.fromstring(zipfile.ZipFile("one.xlsx").read("xl/styles.xml"))
sys.exit(any(len(fill) == 0 for fill in styles.iterfind("{*}fills/{*}fill")))
END
