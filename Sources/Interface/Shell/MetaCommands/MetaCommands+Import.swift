import EngineAPI
import ImportExport

extension MetaCommand {
  /// `\import`: loads a file as a table, or as the current family's equivalent.
  static let importCommand = MetaCommand(
    name: "import", group: .data, syntax: "FILE [into NAME] [OPTION=VALUE …]",
    summary: "import a CSV, JSON or Excel file, a SQLite database or a SQL dump",
    useCase: "load a CSV file, a spreadsheet, a dump or other data of your own",
    details: [
      "The separator, header and column types are inferred from the whole file. The output shows "
        + "each inferred setting and the option that overrides it. If the table exists and has "
        + "matching columns, the rows are appended. Existing data is never replaced. The file may "
        + "be compressed with gzip, Zstandard or ZIP. Its text is UTF-8, unless it has a byte "
        + "order mark or you give `encoding=`.",
      "In sql, a SQLite database is loaded with all its tables, keys and indexes. The other "
        + "families take one table. A dump from pg_dump runs as it is written: missing roles are "
        + "created, the session's settings are restored, and a summary lists what was skipped.",
      "In kv, each row becomes a hash. In cql, Loupe chooses a primary key for the new "
        + "table. In doc, search, stream and queue, JSON objects are stored as they are.",
      "An error or Ctrl-C rolls back the import. Where that is impossible, as for a dump or a "
        + "capped collection on a MongoDB server, the output says which rows remain. `\\undo` "
        + "reverts a completed import.",
      "Options: "
        + ImportOptions.all.map { "\($0.name) (\($0.syntax))" }.joined(separator: ", ") + ".",
    ],
    examples: [
      .init("\\import stock.csv", "imports into the table stock"),
      .init(
        "\\import prices.txt into prices separator=; decimal=,",
        "sets the field and decimal separators"),
      .init(
        "\\import stock.csv into parts types=id=text,price=decimal", "sets the types of two columns"
      ),
      .init("\\import report.xlsx into report sheet=Sheet1", "imports one sheet of a workbook"),
    ], argument: .importedFile
  ) { arguments throws(EngineError) in
    let path = try arguments.required("FILE")
    let options = try ImportOptions(parsing: arguments.words.dropFirst())
    return Action(effect: .data(onServer: true), needs: .allEngines, inputs: [.file(path)]) {
      context throws(EngineError) in
      try FileImport(path: path, options: options, context: context).run()
    }
  }
}
