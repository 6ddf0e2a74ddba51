# what: A CSV file whose header is longer than 256 KiB is imported into doc, or refused with a message that is true of the file.
# source: the file has as many names as cells
python3 - <<'END'
names = [f"expression_level_of_gene_number_{n}" for n in range(9000)]
with open("genes.csv", "w") as file:
    print(",".join(names), file=file)
    for row in range(3):
        print(",".join(str(row + n % 7) for n in range(len(names))), file=file)
END
loupe --family doc -c '\import genes.csv' 2>&1 | cut -c 1-200 | head -n 3 | tee said
[ -s said ] && ! grep -q 'cells, but the table has' said
