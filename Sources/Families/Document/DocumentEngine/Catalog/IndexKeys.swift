import EngineAPI

/// Generates the index keys for a document.
///
///     {a: 1, tags: ["x", "y"]}   in {a: 1, tags: 1}   ─►   (1, "x"), (1, "y")
///
/// A missing field is indexed as null, and an empty array as undefined. Only one indexed field may
/// contain an array, unless the fields' paths share that array.
///
/// **Source:** MongoDB 7.0, btree_key_generator.cpp.
final class IndexKeys {
  let definition: IndexDefinition
  private let fields: [IndexDefinition.Field]
  private let partial: DocumentTest?
  private var encoder: KeyEncoder
  private let special: (any SpecialKeys)?
  private let parallelArrays: ParallelArrayCheck?
  /// Whether this is an ordinary single-field ascending index, in which every document has a key.
  private let isPlain: Bool
  /// A scratch buffer for a key of up to ``shortSizeBytesMax`` bytes.
  private let memory = UnsafeMutableRawPointer.allocate(
    byteCount: shortSizeBytesMax, alignment: 8)
  private static let shortSizeBytesMax = 32

  /// - Parameters:
  ///   - partial: the compiled filter of a partial index.
  ///   - special: the key generator for a text, wildcard or geospatial index.
  init(_ definition: IndexDefinition, partial: DocumentTest?, special: (any SpecialKeys)?) {
    self.definition = definition
    self.partial = partial
    self.special = special
    fields = definition.fields
    parallelArrays = special == nil ? ParallelArrayCheck(fields) : nil
    encoder = KeyEncoder(collation: definition.collation)
    isPlain =
      partial == nil && special == nil && fields.count == 1 && fields[0].kind == .ascending
      && !definition.isSparse && !fields[0].hasPositionalComponent
  }

  deinit { memory.deallocate() }

  // MARK: - Short keys

  /// Fast path for the common case of a document with one short key, which needs no `KeyList`.
  /// - Returns: the key, valid until the next call, or nil if the caller must use
  ///   ``make(_:into:)``.
  @inline(__always)
  func shortKey(of document: UnsafeRawPointer) -> (key: UnsafeRawBufferPointer, kinds: UInt8)? {
    guard isPlain else { return nil }
    var view = BSONView(.document, document)
    for name in fields[0].names {
      guard view.type == .document, let inner = name.find(in: view.start) else { return nil }
      view = inner
    }
    return shortKey(ofValue: view)
  }

  /// Encodes a single value as a short key, in the same format as ``KeyEncoder``.
  @inline(__always)
  func shortKey(ofValue view: BSONView) -> (key: UnsafeRawBufferPointer, kinds: UInt8)? {
    let size: Int
    switch view.type {
    case .int32, .double:
      let number = view.type == .int32 ? Double(view.int32) : view.double
      let word = KeyEncoder.word(of: number).bigEndian
      memory.storeBytes(of: word, toByteOffset: 1, as: UInt64.self)
      size = 9
    case .objectID:
      (memory + 1).copyMemory(from: view.start, byteCount: ObjectID.sizeBytes)
      size = 1 + ObjectID.sizeBytes
    case .string where definition.collation == nil:
      let text = view.utf8
      guard text.count + 2 <= Self.shortSizeBytesMax, !text.contains(0), let base = text.baseAddress
      else { return nil }
      (memory + 1).copyMemory(from: base, byteCount: text.count)
      memory.storeBytes(of: 0, toByteOffset: text.count + 1, as: UInt8.self)
      size = text.count + 2
    default: return nil
    }
    memory.storeBytes(of: view.type.order, as: UInt8.self)
    let kinds = KeyDecoder.adding(view.type, at: 0, to: 0, definition.collation != nil)
    return (UnsafeRawBufferPointer(start: memory, count: size), kinds)
  }

  // MARK: - General key generation

  /// Whether two documents have identical bytes in all indexed fields, and therefore the same keys.
  /// If false, the keys may still be equal.
  func areSame(_ one: UnsafeRawPointer, _ other: UnsafeRawPointer) -> Bool {
    guard partial == nil, special == nil else { return false }
    return fields.allSatisfy { field in
      guard let name = field.names.first else { return false }
      let (first, second) = (name.find(in: one), name.find(in: other))
      guard let first, let second else { return first == nil && second == nil }
      return first.type == second.type && first.sizeBytes == second.sizeBytes
        && BSONOrder.compare(first.bytes, second.bytes) == 0
    }
  }

  /// Rejects a new document with an invalid geometry or language, or with parallel arrays.
  @inline(__always)
  func check(_ document: UnsafeRawPointer) throws(EngineError) {
    guard special != nil || parallelArrays != nil, try partial?(document) ?? true else { return }
    try special?.check(document)
    try parallelArrays?.check(document)
  }

  /// Replaces the contents of `list` with a document's keys. There are none if the index excludes
  /// the document.
  func make(_ document: UnsafeRawPointer, into list: inout KeyList) throws(EngineError) {
    list.clear()
    if let partial, !(try partial(document)) { return }
    if let special { return try special.make(document, into: &list) }
    encoder.clear()
    var kinds: UInt8 = 0
    var isPresent = false
    for (index, field) in fields.enumerated() {
      var view: BSONView? = BSONView(.document, document)
      for name in field.names {
        guard let inner = view, inner.type == .document else {
          if view?.type == .array { return try makeFromArrays(document, into: &list) }
          view = nil
          break
        }
        view = name.find(in: inner.start)
      }
      if view?.type == .array { return try makeFromArrays(document, into: &list) }
      if view != nil { isPresent = true }
      append(view, field, index, &kinds)
    }
    if definition.isSparse, !isPresent { return }
    finish(&list, kinds)
  }

  @inline(__always)
  private func append(
    _ view: BSONView?, _ field: IndexDefinition.Field, _ index: Int, _ kinds: inout UInt8
  ) {
    let start = encoder.bytes.count
    if field.kind == .hashed {
      encoder.append(.int64(ValueHash.hash(view)))
      kinds = KeyDecoder.lost
    } else if let view {
      encoder.append(view)
      kinds = KeyDecoder.adding(view.type, at: index, to: kinds, definition.collation != nil)
    } else {
      encoder.append(nil)
      kinds = KeyDecoder.lost
    }
    if field.isDescending { encoder.invert(from: start) }
  }

  private func finish(_ list: inout KeyList, _ kinds: UInt8) {
    if fields.last?.isDescending == true { encoder.bytes.append(KeyEncoder.end) }
    if list.hasArrays {
      list.append(new: encoder.bytes, kinds: kinds)
    } else {
      list.append(encoder.bytes, kinds: kinds)
    }
  }

  // MARK: - Arrays

  /// The state of resolving one indexed path in a document.
  private enum PathState {
    case missing
    /// The value to index.
    case found(BSONView)
    /// An array along the path or at its end, whose elements each produce a key. `nameCount` path
    /// components have been consumed.
    case array(BSONView, nameCount: Int)
  }

  private func makeFromArrays(
    _ document: UnsafeRawPointer, into list: inout KeyList
  ) throws(EngineError) {
    let states = try fields.map { (field) throws(EngineError) in
      try find(field, from: BSONView(.document, document), 0)
    }
    try expand(states, into: &list)
  }

  private func find(_ field: IndexDefinition.Field, from start: BSONView, _ first: Int)
    throws(EngineError) -> PathState
  {
    var (view, index) = (start, first)
    while index < field.names.count {
      if view.type == .array {
        // A numeric component, as in `a.0`, selects that array element if it exists.
        guard let number = Int(field.names[index].text), number >= 0,
          let element = Self.element(number, of: view)
        else { return .array(view, nameCount: index) }
        try checkNames(field.names[index], in: view)
        view = element
      } else {
        guard view.type == .document, let inner = field.names[index].find(in: view.start) else {
          return .missing
        }
        view = inner
      }
      index += 1
    }
    return view.type == .array ? .array(view, nameCount: index) : .found(view)
  }

  /// Rejects an ambiguous array: a query on `a.0` would also match a field named `0` in any
  /// element, but that field has no index key.
  private func checkNames(_ name: FieldName, in array: BSONView) throws(EngineError) {
    var elements = array.elements
    while let element = elements.next() {
      guard element.view.type == .document, name.find(in: element.view.start) != nil else {
        continue
      }
      let text = ExtendedJSONWriter.text(of: array.value)
      throw .server(
        16746,
        "Ambiguous field name found in array (do not use numeric field names in embedded elements"
          + " in an array), field: '\(name.text)' for array: \(text)")
    }
  }

  private static func element(_ number: Int, of array: BSONView) -> BSONView? {
    var elements = array.elements
    var index = 0
    while let element = elements.next() {
      if index == number { return element.view }
      index += 1
    }
    return nil
  }

  /// Expands one array for all fields whose paths traverse it, and recurses until no array remains.
  private func expand(_ states: [PathState], into list: inout KeyList) throws(EngineError) {
    var shared: BSONView?
    for (index, state) in states.enumerated() {
      guard case .array(let array, let depth) = state else { continue }
      if fields[index].kind == .hashed {
        throw .server(
          16766,
          "hashed indexes do not currently support array values. Found array at path: "
            + fields[index].path)
      }
      // A positional path can lead to an array inside another field's array.
      if shared.map({ array.start < $0.start }) ?? true { shared = array }
      list.noteArray(inField: index, depth: depth)
    }
    if let shared {
      for case .array(let array, _) in states where array.start >= shared.start + shared.sizeBytes {
        throw parallelArrayError(states)
      }
    }
    guard let shared else {
      if definition.isSparse, states.allSatisfy({ if case .missing = $0 { true } else { false } }) {
        return
      }
      encoder.clear()
      var kinds: UInt8 = 0
      for (index, state) in states.enumerated() {
        var view: BSONView?
        if case .found(let found) = state { view = found }
        append(view, fields[index], index, &kinds)
      }
      return finish(&list, kinds)
    }
    var elements = shared.elements
    var isEmpty = true
    while let element = elements.next() {
      isEmpty = false
      let inner = try states.enumerated().map { (index, state) throws(EngineError) in
        try descend(state, element.view, of: shared, fields[index])
      }
      try expand(inner, into: &list)
    }
    if isEmpty {
      let undefined = BSONView(.undefined, shared.start)
      try expand(
        states.enumerated().map { index, state in
          guard case .array(_, let count) = state else { return state }
          return count == fields[index].names.count ? .found(undefined) : .missing
        }, into: &list)
    }
  }

  private func descend(
    _ state: PathState, _ element: BSONView, of shared: BSONView, _ field: IndexDefinition.Field
  ) throws(EngineError) -> PathState {
    guard case .array(let array, let count) = state, array.start == shared.start else {
      return state
    }
    // A nested array is indexed as a single value.
    if count == field.names.count { return .found(element) }
    return element.type == .document ? try find(field, from: element, count) : .missing
  }

  private func parallelArrayError(_ states: [PathState]) -> EngineError {
    let names = states.enumerated().compactMap { index, state -> String? in
      guard case .array(_, let count) = state else { return nil }
      return fields[index].names.prefix(count).map(\.text).joined(separator: ".")
    }
    return ParallelArrayCheck.error(names.last ?? "", names.first ?? "")
  }
}

/// A key generator for an index that is not ordered by field values, such as a text or geospatial
/// index.
protocol SpecialKeys: AnyObject {
  func make(_ document: UnsafeRawPointer, into list: inout KeyList) throws(EngineError)
  /// Rejects a new document that the index cannot hold. Key generation is more lenient, because
  /// documents stored by earlier releases must stay readable.
  func check(_ document: UnsafeRawPointer) throws(EngineError)
}
