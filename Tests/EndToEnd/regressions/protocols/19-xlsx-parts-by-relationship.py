# what: The parts of a workbook are found by its relationships, not by their usual names. Here: the table of texts.
# source: ECMA-376, part 2 (relationships); openpyxl 3.1.5 reads this file.
import subprocess
import zipfile

MAIN, KINDS = (
    "http://schemas.openxmlformats.org/spreadsheetml/2006/main",
    "http://schemas.openxmlformats.org/officeDocument/2006/relationships",
)
PACKAGE, TYPES = (
    "http://schemas.openxmlformats.org/package/2006",
    "application/vnd.openxmlformats-officedocument.spreadsheetml",
)


def relations(*pairs):
    listed = "".join(
        f'<Relationship Id="{kind}" Type="{KINDS}/{kind}" Target="{target}"/>'
        for kind, target in pairs
    )
    return f'<Relationships xmlns="{PACKAGE}/relationships">{listed}</Relationships>'


def imported(main, strings):
    parts = [
        (main, "sheet.main"),
        (strings, "sharedStrings"),
        ("worksheets/sheet1.xml", "worksheet"),
    ]
    types = "".join(
        f'<Override PartName="/xl/{name}" ContentType="{TYPES}.{kind}+xml"/>'
        for name, kind in parts
    )
    rows = '<row><c t="s"><v>0</v></c><c t="s"><v>1</v></c></row><row><c><v>1</v></c><c t="s"><v>2</v></c></row>'
    with zipfile.ZipFile("items.xlsx", "w") as book:
        book.writestr(
            "[Content_Types].xml", f'<Types xmlns="{PACKAGE}/content-types">{types}</Types>'
        )
        book.writestr("_rels/.rels", relations(("officeDocument", f"xl/{main}")))
        book.writestr(
            f"xl/{main}",
            f'<workbook xmlns="{MAIN}" xmlns:r="{KINDS}"><sheets><sheet name="Items" sheetId="1" r:id="worksheet"/></sheets></workbook>',
        )
        book.writestr(
            f"xl/_rels/{main}.rels",
            relations(("worksheet", "worksheets/sheet1.xml"), ("sharedStrings", strings)),
        )
        book.writestr(
            f"xl/{strings}",
            f'<sst xmlns="{MAIN}"><si><t>id</t></si><si><t>name</t></si><si><t>bolt</t></si></sst>',
        )
        book.writestr(
            "xl/worksheets/sheet1.xml",
            f'<worksheet xmlns="{MAIN}"><sheetData>{rows}</sheetData></worksheet>',
        )
    told = subprocess.run(
        ["loupe", "--family", "sql", "-c", "\\import items.xlsx", "-c", "SELECT * FROM items"],
        capture_output=True,
        text=True,
        timeout=60,
        check=False,
    )
    return " ".join((told.stdout + told.stderr).split())


told = imported("workbook.xml", "strings.xml")
assert "bolt" in told, told
