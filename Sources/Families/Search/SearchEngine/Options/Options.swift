import EngineAPI

/// Reads the options of a JSON object or a URL, and rejects any that are left unread.
///
///     try Options.read(json, of: .query("prefix")) { (options) throws(SearchError) in
///       (try options.requiredText("value"), try options.flag("case_insensitive") ?? false)
///     }
///
/// 1. Reading a key consumes it. A key that is left when the closure returns is an error, so the
///    code that honors the options is also the only list of their names.
/// 2. A value of the wrong type is an error, never the default. As in Elasticsearch, `"5"` is a
///    number, `"true"` is a boolean, and `null` is the same as an absent key.
/// 3. Definitions that are already stored are exempt from both rules; see ``readingStored(_:)``.
final class Options {
  let owner: Owner
  private let members: [JSON.Member]
  private var isConsumed: [Bool]
  /// The names that were read, present or not, for "did you mean".
  private var knownNames: [String] = []

  @TaskLocal private static var isStoredDefinition = false

  /// Whether the definition being read was accepted earlier, and so must not be rejected now.
  static var isLenient: Bool { isStoredDefinition }

  /// Creates the options of a whole request's URL. Other code uses ``read(_:of:_:)``.
  init(url parameters: RequestParameters, path: [String]) {
    owner = .url(path: path)
    members = parameters.values.sorted { $0.key < $1.key }.map { .init($0.key, .string($0.value)) }
    isConsumed = Array(repeating: false, count: members.count)
  }

  private init(_ members: [JSON.Member], _ owner: Owner) {
    self.owner = owner
    self.members = members
    isConsumed = Array(repeating: false, count: members.count)
  }

  /// - Parameters:
  ///   - json: an object; nil and `null` are treated as an empty one.
  ///   - body: reads the options. It must not write, because unknown keys are detected afterward.
  static func read<Value>(
    _ json: JSON?, of owner: Owner, _ body: (Options) throws(SearchError) -> Value
  ) throws(SearchError) -> Value {
    if let json, !json.isObject, json != .null, !isLenient { throw owner.notAnObject(json) }
    let options = Options(json?.members ?? [], owner)
    let value: Value
    do throws(SearchError) { value = try body(options) } catch {
      throw options.misspelling() ?? error
    }
    try options.rejectUnread()
    return value
  }

  /// Runs code that reads a stored definition (a mapping, an analyzer, a pipeline, a percolator
  /// query). An earlier release may have accepted options that are now rejected. Inside `body`,
  /// such options and values of the wrong type are skipped, as they were then.
  static func readingStored<Value>(_ body: () throws(SearchError) -> Value) throws(SearchError)
    -> Value
  {
    try $isStoredDefinition.withValue(true) { () -> Result<Value, SearchError> in
      do throws(SearchError) { return .success(try body()) } catch { return .failure(error) }
    }.get()
  }

  /// Throws, unless a stored definition is being read.
  static func reject(_ fault: @autoclosure () -> SearchError) throws(SearchError) {
    if !isLenient { throw fault() }
  }

  /// Rejects the keys that have not been read so far.
  func rejectUnread() throws(SearchError) {
    guard isConsumed.contains(false), !Self.isLenient else { return }
    if let fault = owner.unknown(unread, known: knownNames) { throw fault }
  }

  /// The error for an unread key that looks like a misspelling of an absent one. It is more helpful
  /// than the error about the absent key.
  private func misspelling() -> SearchError? {
    guard !Self.isLenient, case .object = owner else { return nil }
    let absent = knownNames.filter { !has($0) }
    let member = unread.first { member in
      NearestName.find(member.name, among: absent).map { abs($0.count - member.name.count) < 2 }
        ?? false
    }
    return member.flatMap { owner.unknown([$0], known: absent) }
  }

  private var unread: [JSON.Member] { zip(members, isConsumed).filter { !$1 }.map(\.0) }

  /// Whether a key is present. This does not consume it.
  func has(_ name: String) -> Bool { members.contains { $0.name == name && $0.value != .null } }

  /// A value of any type, including `null`.
  func nullable(_ name: String) -> JSON? {
    if members.isEmpty { return nil }
    knownNames.append(name)
    var value: JSON?
    for index in members.indices where members[index].name == name {
      isConsumed[index] = true
      value = value ?? members[index].value
    }
    return value
  }

  /// A value of any type but `null`. The caller checks its form.
  func json(_ name: String) -> JSON? {
    if let value = nullable(name), value != .null { value } else { nil }
  }

  /// Consumes the remaining keys, for objects with user-chosen names (fields, aggregations).
  func remaining(where isTaken: (JSON.Member) -> Bool = { _ in true }) -> [JSON.Member] {
    members.indices.compactMap { index in
      guard !isConsumed[index], isTaken(members[index]) else { return nil }
      isConsumed[index] = true
      return members[index]
    }
  }

  /// Reads a value with a custom conversion.
  /// - Parameter convert: returns nil for a malformed value.
  func value<Value>(_ name: String, _ kind: Kind, _ convert: (JSON) -> Value?) throws(SearchError)
    -> Value?
  {
    guard let json = json(name) else { return nil }
    if let value = convert(json) { return value }
    try Self.reject(owner.malformed(name, json, kind))
    return nil
  }

  /// Accepts options that cannot change a result on one node, such as cache and memory hints.
  /// Each must be listed in the manual.
  func hint(_ kind: Kind, _ names: String...) throws(SearchError) {
    for name in names {
      switch kind {
      case .text: _ = try text(name)
      case .flag: _ = try flag(name)
      case .int: _ = try long(name)
      case .double: _ = try double(name)
      case .duration: _ = try milliseconds(name)
      case .texts: _ = try texts(name)
      case .object: _ = try object(name)
      case .array: _ = try array(name)
      }
    }
  }

  /// Rejects options that Elasticsearch supports and Loupe does not, with status 501.
  func unsupported(_ names: String...) throws(SearchError) {
    for name in names where json(name) != nil {
      try Self.reject(.unsupported("[\(name)] in \(owner.description)"))
    }
  }

  /// The error for a value that has the right type but is not allowed.
  func invalidValue(_ name: String, _ reason: String) -> SearchError { owner.invalid(name, reason) }
}
