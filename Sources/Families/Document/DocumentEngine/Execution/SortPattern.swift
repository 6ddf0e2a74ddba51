import EngineAPI

/// A sort specification, such as `{a: 1, b: -1}`.
///
/// A document with arrays has several candidate keys, as it would in a multikey index, and sorts by
/// the smallest. Fields below the same array take their values from the same element.
///
/// **Source:** MongoDB 7.0 manual, "Comparison/Sort Order" and "Multikey Indexes".
struct SortPattern {
  struct Field {
    var path: FieldPath
    var isDescending: Bool
    /// Set for `{$meta: "textScore"}`, which ignores the path.
    var metadata: MetadataField?
  }

  private(set) var fields: [Field]

  init(_ document: BSONDocument) throws(EngineError) {
    guard document.count <= 32 else {
      throw .server(13103, "too many compound keys in the sort pattern")
    }
    var fields: [Field] = []
    for (name, value) in document {
      if let specification = value.document {
        let metadata = try Self.metadata(specification)
        fields.append(Field(path: try FieldPath(name), isDescending: true, metadata: metadata))
        continue
      }
      guard let number = value.double else {
        throw .server(
          15974,
          "Illegal key in $sort specification: \(name): " + ExtendedJSONWriter.text(of: value))
      }
      guard number.magnitude.rounded(.towardZero) == 1 else {
        throw .server(15975, "$sort key ordering must be 1 (for ascending) or -1 (for descending)")
      }
      fields.append(Field(path: try FieldPath(name), isDescending: number < 0))
    }
    self.fields = fields
  }

  /// Returns the same sort order for flattened documents, in which each sort value is stored under
  /// its position in the pattern.
  func flattened() throws(EngineError) -> SortPattern {
    var result = self
    for index in fields.indices { result.fields[index].path = try FieldPath(String(index)) }
    return result
  }

  private static func metadata(_ specification: BSONDocument) throws(EngineError) -> MetadataField {
    let name = try Options.read(specification, of: "$sort", errors: .custom(missing: 17312)) {
      (options) throws(EngineError) in
      guard options.has("$meta") else {
        throw .server(17312, "$meta is the only expression supported by $sort right now")
      }
      return try options.requiredString("$meta", wrongType: 31138)
    }
    if name == "randVal" {
      throw .server(
        .commandNotSupported, "sorting by {$meta: 'randVal'} is not supported",
        hint: "Use $sample, or sort by a field that is set to {$rand: {}}.")
    }
    guard let field = MetadataField(rawValue: name) else {
      throw .server(31138, "Illegal $meta sort: \(name)")
    }
    return field
  }

  /// Encodes a document's sort key. Keys compare bytewise in the requested order.
  func key(
    _ document: UnsafeRawPointer, _ metadata: DocumentMetadata, _ encoder: inout KeyEncoder
  ) throws(EngineError) {
    encoder.clear()
    for field in fields {
      if let name = field.metadata {
        try append(name, of: metadata, to: &encoder)
        continue
      }
      let (view, isExact) = field.path.view(in: document)
      guard isExact, view?.type != .array else {
        var least: [UInt8]?
        let root = Cursor.pending(BSONView(.document, document), next: 0)
        try findLeast(fields.map { _ in root }, metadata, &encoder, &least)
        encoder.bytes = least ?? []
        break
      }
      append(view, field, to: &encoder)
    }
    if fields.last?.isDescending == true { encoder.bytes.append(KeyEncoder.end) }
  }

  @inline(__always)
  private func append(_ view: BSONView?, _ field: Field, to encoder: inout KeyEncoder) {
    let start = encoder.bytes.count
    if let view { encoder.append(view) } else { encoder.append(nil) }
    if field.isDescending { encoder.invert(from: start) }
  }

  private func append(
    _ field: MetadataField, of metadata: DocumentMetadata, to encoder: inout KeyEncoder
  ) throws(EngineError) {
    let start = encoder.bytes.count
    encoder.append(try field.value(in: metadata))
    encoder.invert(from: start)
  }

  // MARK: - Arrays

  /// The progress of resolving one field's path.
  private enum Cursor {
    case pending(BSONView, next: Int)
    case done(BSONView?)
  }

  /// Follows a path through documents, up to its end or the next array.
  private static func advance(_ cursor: Cursor, along path: FieldPath) -> Cursor {
    guard case .pending(var view, var next) = cursor else { return cursor }
    while view.type != .array {
      if next == path.names.count { return .done(view) }
      guard view.type == .document, let inner = path.names[next].find(in: view.start) else {
        return .done(nil)
      }
      (view, next) = (inner, next + 1)
    }
    return .pending(view, next: next)
  }

  /// Enumerates the candidate keys, one array level per call.
  private func findLeast(
    _ cursors: [Cursor], _ metadata: DocumentMetadata, _ encoder: inout KeyEncoder,
    _ least: inout [UInt8]?
  ) throws(EngineError) {
    var cursors = zip(cursors, fields).map {
      $1.metadata == nil ? Self.advance($0, along: $1.path) : .done(nil)
    }
    var array: BSONView?
    var unwound: [(field: Int, next: Int)] = []
    for (index, field) in fields.enumerated() {
      guard case .pending(let view, let next) = cursors[index] else { continue }
      guard (array ?? view).start == view.start else {
        throw .server(.badValue, "cannot sort with keys that are parallel arrays")
      }
      array = view
      let names = field.path.names
      if next < names.count, FieldPath.position(names[next].text) != nil,
        let element = names[next].find(in: view.start)
      {
        cursors[index] =
          next + 1 < names.count
          ? .pending(element, next: next + 1) : .done(Self.sortValue(element))
      } else {
        cursors[index] = .done(next == names.count ? Self.sortValue(view) : nil)
        unwound.append((index, next))
      }
    }
    guard let array else { return try consider(cursors, metadata, &encoder, &least) }
    if unwound.isEmpty || Self.isEmpty(array) {
      return try findLeast(cursors, metadata, &encoder, &least)
    }
    var elements = array.elements
    while let element = elements.next()?.view {
      for (index, next) in unwound {
        cursors[index] =
          next == fields[index].path.names.count
          ? .done(element) : element.type == .document ? .pending(element, next: next) : .done(nil)
      }
      try findLeast(cursors, metadata, &encoder, &least)
    }
  }

  private static func isEmpty(_ array: BSONView) -> Bool { array.sizeBytes <= 5 }

  /// Maps an empty array to undefined, which sorts before null. Other values are unchanged.
  private static func sortValue(_ view: BSONView) -> BSONView {
    view.type == .array && isEmpty(view) ? BSONView(.undefined, view.start) : view
  }

  private func consider(
    _ cursors: [Cursor], _ metadata: DocumentMetadata, _ encoder: inout KeyEncoder,
    _ least: inout [UInt8]?
  ) throws(EngineError) {
    encoder.clear()
    for (cursor, field) in zip(cursors, fields) {
      if let name = field.metadata {
        try append(name, of: metadata, to: &encoder)
      } else if case .done(let view) = cursor {
        append(view, field, to: &encoder)
      }
    }
    if least.map(encoder.bytes.lexicographicallyPrecedes) ?? true { least = encoder.bytes }
  }
}
