import EngineAPI

/// A mutable document under update, decoded lazily along the paths that are modified.
indirect enum Draft {
  case value(BSONValue)
  case fields([(name: String, draft: Draft)])
  case elements([Draft])

  /// Decodes one level of a document or array. Other values are unchanged.
  mutating func open() {
    switch self {
    case .value(.document(let document)):
      self = .fields(document.map { ($0.name, .value($0.value)) })
    case .value(.array(let elements)): self = .elements(elements.map { .value($0) })
    default: break
    }
  }

  var value: BSONValue {
    switch self {
    case .value(let value): return value
    case .elements(let elements): return .array(elements.map(\.value))
    case .fields(let fields):
      var writer = BSONWriter()
      for field in fields { writer.append(field.name, field.draft.value) }
      return .document(writer.finish())
    }
  }
}

/// One component of an update path.
enum UpdatePart: Equatable {
  case name(String)
  /// `$`: the array element that the query matched.
  case matched
  /// `$[]`: all elements of the array.
  case all
  /// `$[x]`: the elements that match the array filter `x`.
  case filtered(String)

  var isName: Bool { if case .name = self { true } else { false } }

  /// `$[]` or `$[x]`.
  var isArrayUpdate: Bool { !isName && self != .matched }

  /// The array position that a name stands for. Unlike `Int.init`, it accepts no sign.
  static func index(_ name: some StringProtocol) -> Int? {
    name.utf8.allSatisfy { ASCII.isDigit($0) } ? Int(name) : nil
  }

  init(_ text: String) {
    if text == "$" {
      self = .matched
    } else if text == "$[]" {
      self = .all
    } else if text.hasPrefix("$["), text.hasSuffix("]") {
      self = .filtered(String(text.dropFirst(2).dropLast()))
    } else {
      self = .name(text)
    }
  }
}

/// A predicate over an array element.
typealias ElementTest = (_ element: BSONValue) throws(EngineError) -> Bool

/// Walks an update path and calls a closure to modify the value at its end.
struct DraftWalker {
  /// Modifies a value in place. Nil means that the field is missing, on input or on output.
  typealias Body = (inout Draft?) throws(EngineError) -> Void

  /// The maximum number of nulls used to pad an array.
  private static let paddingMax = 1_500_000
  /// The approximate memory used by one padding element.
  private static let elementSizeBytes = 64

  /// Whether missing fields along the path are created.
  let createsMissingFields: Bool
  let matchedElement: Int?
  let filters: [String: ElementTest]
  let path: String
  let context: CommandContext
  /// A path through a scalar is an error even though nothing is created, as for `$pop`.
  var requiresViablePath = false

  /// - Parameter original: the value before the whole update, on which array filters are tested.
  func change(
    _ draft: inout Draft?, _ parts: ArraySlice<UpdatePart>, original: BSONValue? = nil, _ body: Body
  ) throws(EngineError) {
    guard let part = parts.first else { return try body(&draft) }
    let rest = parts.dropFirst()
    guard var found = draft else {
      if parts.contains(where: \.isArrayUpdate) { throw notAnArray(nil) }
      guard createsMissingFields else { return }
      guard let name = name(of: part) else { throw notAnArray(nil) }
      guard parts.count <= ValueLimits.depthMax else { throw ValueLimits.tooDeep }
      var inner: Draft?
      try change(&inner, rest, body)
      draft = .fields(inner.map { [(name, $0)] } ?? [])
      return
    }
    found.open()
    switch found {
    case .fields(var fields):
      guard let name = name(of: part) else { throw notAnArray(found) }
      draft = nil
      try change(&fields, name, rest, original?.document?[name], body)
      draft = .fields(fields)
    case .elements(var elements):
      draft = nil
      do throws(EngineError) {
        try change(&elements, part, rest, original?.array ?? [], body)
      } catch {
        draft = .elements(elements)
        throw error
      }
      draft = .elements(elements)
    case .value(let value):
      guard let name = name(of: part) else { throw notAnArray(found) }
      guard createsMissingFields || requiresViablePath else { return try skip(rest) }
      throw .server(
        .pathNotViable,
        "Cannot create field '\(name)' in element {\(path.split(separator: ".").first ?? ""):"
          + " \(ExtendedJSONWriter.text(of: value))}")
    }
  }

  /// `$` resolves to the matched index, which is treated as a field name inside a document.
  private func name(of part: UpdatePart) -> String? {
    if case .name(let name) = part { return name }
    return part == .matched ? matchedElement.map(String.init) : nil
  }

  private func change(
    _ fields: inout [(name: String, draft: Draft)], _ name: String, _ rest: ArraySlice<UpdatePart>,
    _ original: BSONValue?, _ body: Body
  ) throws(EngineError) {
    // Bytes are compared, because Swift treats canonically equivalent strings as equal.
    let index = fields.firstIndex { $0.name.utf8.elementsEqual(name.utf8) }
    var inner = index.map { fields[$0].draft }
    try change(&inner, rest, original: original, body)
    switch (index, inner) {
    case (let index?, let inner?): fields[index].draft = inner
    case (let index?, nil): fields.remove(at: index)
    case (nil, let inner?): fields.append((name, inner))
    case (nil, nil): break
    }
  }

  private func change(
    _ elements: inout [Draft], _ part: UpdatePart, _ rest: ArraySlice<UpdatePart>,
    _ original: [BSONValue], _ body: Body
  ) throws(EngineError) {
    let indexes: [Int]
    switch part {
    case .all: indexes = Array(elements.indices)
    case .filtered(let name):
      guard let filter = filters[name] else {
        throw .server(
          .badValue, "No array filter found for identifier '\(name)' in path '\(path)'")
      }
      var found: [Int] = []
      for (index, element) in original.enumerated() where try filter(element) {
        found.append(index)
      }
      indexes = found
    case .matched:
      guard let matchedElement else {
        throw .server(
          .badValue, "The positional operator did not find the match needed from the query.")
      }
      indexes = [matchedElement]
    case .name(let name):
      guard let index = UpdatePart.index(name) else {
        guard createsMissingFields || requiresViablePath else { return try skip(rest) }
        throw .server(
          .pathNotViable,
          "Cannot create field '\(name)' in element"
            + " {\(path.split(separator: ".").first ?? ""): "
            + "\(ExtendedJSONWriter.text(of: Draft.elements(elements).value))}")
      }
      indexes = [index]
    }
    for index in indexes {
      try change(&elements, at: index, rest, index < original.count ? original[index] : nil, body)
    }
  }

  private func change(
    _ elements: inout [Draft], at index: Int, _ rest: ArraySlice<UpdatePart>,
    _ original: BSONValue?, _ body: Body
  ) throws(EngineError) {
    var inner: Draft? = index < elements.count ? elements[index] : nil
    if inner == nil, !createsMissingFields { return try skip(rest) }
    guard index - elements.count <= Self.paddingMax else {
      throw .server(.badValue, "can't backfill more than \(Self.paddingMax) elements")
    }
    try context.spend(bytes: max(0, index - elements.count) * Self.elementSizeBytes)
    try change(&inner, rest, original: original, body)
    while elements.count <= index, inner != nil { elements.append(.value(.null)) }
    // Unsetting an array element sets it to null instead of shifting the others.
    if index < elements.count { elements[index] = inner ?? .value(.null) }
  }

  /// Ends the walk at a missing value, which is an error if the path continues with `$[…]`.
  private func skip(_ rest: ArraySlice<UpdatePart>) throws(EngineError) {
    if rest.contains(where: \.isArrayUpdate) { throw notAnArray(nil) }
  }

  private func notAnArray(_ draft: Draft?) -> EngineError {
    guard draft != nil else {
      return .server(
        .badValue, "The path '\(path)' must exist in the document in order to apply array updates.")
    }
    return .server(
      .badValue, "Cannot apply array updates to non-array element at path '\(path)'")
  }
}
