# what: An export puts into a cell only what a workbook can hold unchanged, or says that it cannot. A number there is a double, so a key of 19 digits
#   has to be a text.
# source: ECMA-376, part 1, 18.17.5.1 (numbers are doubles); Excel's specifications and limits (15 digits).
import subprocess
import zipfile
from xml.etree import ElementTree

told = subprocess.run(
    ["loupe", "--family", "sql", "-c", "\\export SELECT 1234567890123456789 AS id to out.xlsx"],
    capture_output=True,
    text=True,
    timeout=60,
    check=False,
)
if told.returncode == 0 and not told.stderr:
    cell = ElementTree.fromstring(
        zipfile.ZipFile("out.xlsx").read("xl/worksheets/sheet1.xml")
    ).findall(".//{*}c")[-1]
    assert cell.get("t", "n") != "n", f"a spreadsheet reads {int(float(cell[0].text))}"
