# what: An exported workbook opens in openpyxl, and so in pandas.read_excel: each `fill` of its styles has a pattern, as those of Excel have.
# source: openpyxl 3.1.5 raises TypeError (expected Fill) for every exported file, and reads it once `<fill/>` holds `<patternFill
#   patternType="none"/>`.
import subprocess
import zipfile
from xml.etree import ElementTree


def exported(query):
    subprocess.run(
        ["loupe", "--family", "sql", "-c", f"\\export {query} to out.xlsx"],
        check=True,
        capture_output=True,
        timeout=60,
    )
    return zipfile.ZipFile("out.xlsx")


styles = ElementTree.fromstring(exported("SELECT 1 AS a").read("xl/styles.xml"))
assert all(len(fill) == 1 for fill in styles.findall(".//{*}fill")), "a fill is empty"
