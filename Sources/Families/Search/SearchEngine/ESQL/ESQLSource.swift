import EngineAPI
import Geo

/// Reads documents as rows, with only the columns that a query needs.
struct ESQLSource {
  private struct Reader {
    var name: String
    var type: ESQLType
    var field: Field?
  }

  let call: Call
  private let indices: [ResolvedIndex]
  private let readers: [Reader]

  /// - Parameter needed: the names of the columns to read; nil for all.
  init(_ names: [String], metadata: [String], needed: Set<String>?, _ call: Call)
    throws(SearchError)
  {
    self.call = call
    do throws(SearchError) {
      indices = try call.searchedIndices(names.joined(separator: ","))
    } catch {
      guard error.type == "index_not_found_exception" else { throw error }
      throw SearchError(
        "verification_exception",
        "Found 1 problem\nline 1:6: Unknown index [\(error.index ?? names.joined(separator: ","))]")
    }
    guard !indices.isEmpty else {
      throw SearchError(
        "verification_exception",
        "Found 1 problem\nline 1:6: Unknown index [\(names.joined(separator: ","))]")
    }
    var fields: [String: Reader] = [:]
    for resolved in indices {
      // Runtime fields are ordinary columns.
      let computed = try RuntimeFields(resolved.index, nil, call.context)
      let mapping = computed?.mapping ?? resolved.index.mapping
      var visible = mapping.fields
      for (alias, target) in mapping.aliases { visible[alias] = mapping.fields[target] }
      for (name, field) in visible
      where field.nestedPath == nil && !field.isPrefixField && field.shingleSize == 1 {
        let type = Self.type(of: field)
        let known = fields[name]?.type ?? type
        let common =
          known.groupName == type.groupName ? ESQLFunction.common([known, type]) : .unsupported
        fields[name] = Reader(name: name, type: common, field: field)
      }
    }
    var readers = fields.values.sorted { $0.name < $1.name }
    readers += metadata.map { name in
      Reader(name: name, type: Self.metadataTypes[name] ?? .keyword, field: nil)
    }
    if let needed { readers = readers.filter { needed.contains($0.name) } }
    self.readers = readers
  }

  /// The types of the metadata columns that a query can request.
  static let metadataTypes: [String: ESQLType] = [
    "_id": .keyword, "_index": .keyword, "_score": .double, "_version": .long,
    "_ignored": .keyword, "_source": .source, "_index_mode": .keyword,
  ]

  private static func type(of field: Field) -> ESQLType {
    switch field.type {
    case .text, .matchOnlyText, .searchAsYouType: .text
    case .integer, .short, .byte, .tokenCount: .integer
    case .long, .unsignedLong: .long
    case .date, .dateNanos: .date
    case .boolean: .boolean
    case .ip: .ip
    case .geoPoint: .geoPoint
    default: field.type.isFloating ? .double : .keyword
    }
  }

  var columns: [ESQLTable.Column] { readers.map { .init(name: $0.name, type: $0.type) } }

  /// - Parameters:
  ///   - query: the query that documents must match.
  ///   - countMax: the maximum number of rows to read.
  func rows(_ query: JSON?, countMax: Int) throws(SearchError) -> [[ESQLValue]] {
    var rows: [[ESQLValue]] = []
    let body: JSON = ["query": query ?? ["match_all": .object([])]]
    let search = try SearchRunner(
      try SearchRequest(body), indices, call.context)
    for target in search.targets {
      for reader in target.readers {
        let runner = PlanRunner(reader: reader, budget: call.context.budget)
        let matches = try runner.roots(target.plan)
        call.engine.itemRecorder?.noteReads(
          of: matches.documents.prefix(max(0, countMax - rows.count)), reader, in: target.index)
        for matchIndex in 0..<matches.count {
          guard rows.count < countMax else { return rows }
          if rows.count % 1024 == 0 { try PlanRunner.poll(call.context.budget) }
          rows.append(
            row(matches.documents[matchIndex], matches.score(at: matchIndex), reader, target.index))
        }
      }
    }
    return rows
  }

  private func row(
    _ document: UInt32, _ score: Float, _ reader: SegmentReader, _ index: SearchIndex
  ) -> [ESQLValue] {
    var source: JSON?
    let stored = reader.segment.stored[Int(document)]
    return readers.map { column in
      guard column.field != nil else {
        switch column.name {
        case "_id": return .text(stored?.id ?? "")
        case "_version": return .int(stored?.version ?? 1)
        case "_ignored": return .multivalue((stored?.ignored ?? []).sorted().map { .text($0) })
        case "_index": return .text(index.name)
        case "_index_mode": return .text("standard")
        case "_source":
          guard index.mapping.hasSource else { return .null }
          if source == nil { source = stored.flatMap { try? JSON(parsing: $0.source) } }
          return source.map { .text($0.serialized()) } ?? .null
        case "_score": return .double(Double(score))
        default: return .null
        }
      }
      let name = index.mapping.aliases[column.name] ?? column.name
      guard let own = reader.segment.fields[name] else { return .null }
      if let numbers = own.numbers {
        return .multivalue(
          numbers[document].map {
            column.type == .double && !own.field.type.isFloating
              ? .double(Double($0)) : Self.value($0, own.field)
          })
      }
      if let ordinals = own.ordinals {
        return .multivalue(
          ordinals[document].map {
            let term = Array(own.terms[Int($0)])
            if own.field.type == .ip { return .ip(term) }
            return .text(DocumentValues.json(ofTerm: term, own.field).text ?? "")
          })
      }
      // Text fields have no doc values, so read them from `_source`.
      if source == nil { source = stored.flatMap { try? JSON(parsing: $0.source) } }
      let values = HitWriter.values(source ?? .null, index.mapping.sourcePath(of: own.field)[...])
      return .multivalue(values.compactMap(\.text).map { .text($0) })
    }
  }

  private static func value(_ stored: Int64, _ field: Field) -> ESQLValue {
    switch field.type {
    case .boolean: .bool(stored != 0)
    case .date: .date(stored)
    case .dateNanos: .date(Instant(nanosecondCount: stored).milliseconds)
    case .geoPoint:
      .text("POINT (\(GeoPoint(stored: stored).longitude) \(GeoPoint(stored: stored).latitude))")
    default: field.type.isFloating ? .double(field.double(of: stored)) : .int(stored)
    }
  }
}
