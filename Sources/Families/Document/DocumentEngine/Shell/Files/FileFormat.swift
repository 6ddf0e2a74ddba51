import Compression
import EngineAPI
import JavaScript

/// The file formats of MongoDB's import, export and dump tools.
enum FileFormat: String {
  case json, jsonl, bson
  /// A table, which the shell writes in any of its formats.
  case rows = "csv"
  case metadata = "metadata.json"

  /// Infers the format from a file name's extension; nil if it is not recognized.
  init?(file: String) {
    let name = Codec.uncompressedName(file).lowercased()
    if name.hasSuffix(".metadata.json") {
      self = .metadata
    } else if name.hasSuffix(".ndjson") {
      self = .jsonl
    } else {
      guard let format = FileFormat(rawValue: String(name.split(separator: ".").last ?? "")) else {
        return nil
      }
      self = format
    }
  }
}

extension CollectionObject {
  /// The methods that `\import` and `\export` run.
  static var fileMethods: KeyValuePairs<String, NativeFunction> {
    [
      "importFile": { call throws(ScriptError) in
        let collection = try this(call)
        let name = try call.realm.text(of: call[0])
        guard let content = collection.shell.files[name] else {
          throw call.realm.unsupported("importFile() needs the file name as a string literal")
        }
        let format = FileFormat(file: name) ?? .json
        if format == .metadata { return try collection.restoreMetadata(content) }
        return try collection.importWhole(content, format)
      },
      "importStep": { call throws(ScriptError) in
        try this(call).run(importStep: try call.realm.text(of: call[0]))
      },
      "exportFile": { call throws(ScriptError) in
        let collection = try this(call)
        let format = FileFormat(rawValue: try call.realm.text(of: call[0])) ?? .jsonl
        if format == .metadata { return try collection.metadata() }
        let cursor = CursorObject(collection.database, ["find": .string(collection.name)])
        return try cursor.exporting(format)
      },
    ]
  }

  // The collection options and indexes that mongodump writes to `.metadata.json`.

  private func metadata() throws(ScriptError) -> ScriptValue {
    let info = try database.list(["listCollections": 1, "filter": ["name": .string(name)]]).first
    let indexes =
      info?["type"] == "view"
      ? [] : try database.list(["listIndexes": .string(name), "cursor": [:]])
    let whole: BSONDocument = [
      "options": info?["options"] ?? [:], "indexes": .array(indexes.map { .document($0) }),
      "collectionName": .string(name), "type": info?["type"] ?? "collection",
    ]
    let text = ExtendedJSONWriter.text(of: whole, .canonical)
    return shell.scalar(.binary(Array(text.utf8), subtype: 0))
  }

  private func restoreMetadata(_ content: [UInt8]) throws(ScriptError) -> ScriptValue {
    let whole: BSONValue
    do throws(EngineError) {
      whole = try ExtendedJSONReader.value(String(decoding: content, as: UTF8.self))
    } catch { throw shell.scriptError(error) }
    let there = try database.list(["listCollections": 1, "filter": ["name": .string(name)]])
    if there.isEmpty {
      var command: BSONDocument = ["create": .string(name)]
      for (option, value) in whole.document?["options"]?.document ?? [:] {
        command.append(option, value)
      }
      _ = try run(command)
    }
    let all = whole.document?["indexes"]?.array?.compactMap(\.document) ?? []
    // An index without a collation must not inherit the collection's.
    let hasCollation = whole.document?["options"]?.document?["collation"] != nil
    let indexes = all.filter { $0["name"] != "_id_" }.map { index -> BSONValue in
      guard hasCollation, index["collation"] == nil else { return .document(index) }
      return .document(index.setting("collation", ["locale": "simple"]))
    }
    if !indexes.isEmpty {
      do throws(ScriptError) {
        _ = try run(["createIndexes": .string(name), "indexes": .array(indexes)])
      } catch {
        if there.isEmpty { _ = try run(["drop": .string(name)]) }
        throw error
      }
    }
    return .string("collection \(name): \(counted(all.count, "index", "indexes"))")
  }
}

extension CursorObject {
  /// Exports the cursor's remaining documents in the given file format.
  func exporting(_ format: FileFormat) throws(ScriptError) -> ScriptValue {
    if format == .rows {
      let rows = DocumentRows(try remainingDocuments())
      return .object(shell.realm.object(of: rows, prototype: ScriptObject(in: shell.realm)))
    }
    var output: [UInt8] = []
    var count = 0
    if format == .json { output.append(UInt8(ascii: "[")) }
    while let next = try nextDocument() {
      let before = output.count
      if format == .bson {
        output += next.bytes
      } else {
        if format == .json { output += Array((count > 0 ? ",\n" : "\n").utf8) }
        output += ExtendedJSONWriter.text(of: next, .relaxed).utf8
        if format == .jsonl { output.append(0x0A) }
      }
      count += 1
      try shell.realm.charge(bytes: output.count - before)
    }
    if format == .json { output += Array("\n]\n".utf8) }
    return shell.scalar(.binary(output, subtype: 0))
  }
}

/// Reads the documents of a JSON or BSON file one at a time.
struct DocumentReader {
  private var json: ExtendedJSONReader
  private let content: [UInt8]
  private let isBinary: Bool
  private var offset = 0

  init(_ content: [UInt8], _ format: FileFormat) {
    self.content = content
    isBinary = format == .bson
    json = ExtendedJSONReader(isBinary ? [] : content, keepsDigits: true)
  }

  mutating func next() throws(EngineError) -> BSONDocument? {
    guard isBinary else { return try json.next() }
    guard offset < content.count else { return nil }
    guard offset + 5 <= content.count else { throw truncationError }
    let size = (0..<4).reduce(0) { $0 | Int(content[offset + $1]) << ($1 * 8) }
    guard size >= 5, offset + size <= content.count else { throw truncationError }
    defer { offset += size }
    return try BSONDocument(checking: Array(content[offset..<offset + size]))
  }

  private var truncationError: EngineError {
    .server(.invalidBSON, "the file is truncated or is not BSON (byte \(offset))")
  }
}
