import EngineAPI

extension ControlTool {
  private static let definitionsFormat = ToolOption(
    "--format", nil, .oneOf(["json"], hint: "Definitions are read and written as JSON."))

  /// The subcommands that export and import definitions.
  static let definitionSubcommands: [Subcommand] = [
    Subcommand(
      name: "export_definitions", wordCount: 0, syntax: "[-]",
      summary: "Exports all definitions in the format of definitions.json.", optionalCount: 1,
      options: [definitionsFormat]
    ) { (call) throws(EngineError) in
      if let file = call.words.first, file != "-" {
        throw .usage(
          "this command cannot open files at the prompt", hint: "\\copy definitions to \(file)")
      }
      return .rows(DefinitionsFile.rows(call.broker))
    },
    Subcommand(
      name: "import_definitions", facts: .addsData, wordCount: 0, syntax: "[JSON]",
      summary: "Imports a definitions.json file. Existing objects are kept.",
      optionalCount: 1, options: [definitionsFormat]
    ) { (call) throws(EngineError) in
      let bytes =
        call.arguments.attachment.isEmpty
        ? Array((call.words.first ?? "").utf8) : call.arguments.attachment
      if bytes.isEmpty || call.arguments.attachment.isEmpty && bytes.first != UInt8(ascii: "{") {
        let file = call.words.first ?? "definitions.json"
        throw .usage(
          "this command cannot open files at the prompt", hint: "\\copy definitions from \(file)")
      }
      return try DefinitionsFile.importDefinitions(bytes, call.broker)
    },
  ]
}
