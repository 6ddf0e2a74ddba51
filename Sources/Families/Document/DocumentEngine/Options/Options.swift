import EngineAPI

/// Reads a document of named options and rejects every field that was not read.
///
///     let size = try Options.read(value, of: "$sample") { (options) throws(EngineError) in
///       try options.requiredInteger("size")
///     }
///
/// Invariants:
/// 1. Each field is consumed by a read, or ``read(_:of:errors:isStored:_:)`` throws.
/// 2. A value of the wrong type is an error, never the default.
///
/// Unknown fields are found only when the closure returns, so it must parse and change nothing.
/// MongoDB reports an unknown field before a missing one. A missing required field therefore reads
/// as an empty value, and its error is thrown when the closure ends.
package final class Options {
  /// The name that errors give to this document, such as `find` or `update.updates`.
  package let owner: String
  let errors: Errors
  let isStored: Bool
  private let source: BSONDocument
  /// One bit per field position. No owner has 64 options, so a longer document is always refused.
  private var consumed: UInt64 = 0
  /// The bits of all fields.
  private var all: UInt64 = 0
  /// A Bloom filter of the field names, so that most absent fields need no search.
  private var nameBits: UInt64 = 0
  private var takesRemainder = false
  /// The option names requested so far, for spelling hints and to distinguish duplicate from
  /// unknown fields.
  private var knownNames: [String] = []
  private var missingError: EngineError?

  private init(_ source: BSONDocument, owner: String, errors: Errors, isStored: Bool) {
    self.source = source
    self.owner = owner
    self.errors = errors
    self.isStored = isStored
    source.withView { view in
      var elements = view.elements
      while let element = elements.next() {
        all = all << 1 | 1
        nameBits |= Self.bit(of: element.nameBytes)
      }
    }
  }

  @inline(__always)
  private static func bit(of name: UnsafeRawBufferPointer) -> UInt64 {
    1 &<< UInt64(name.count &* 7 &+ (name.isEmpty ? 0 : Int(name[0])))
  }

  /// - Parameter isStored: an earlier release may have stored this document. Unknown fields and
  ///   values of the wrong type then count as absent, so that the stored object stays usable.
  package static func read<Result>(
    _ document: BSONDocument, of owner: String, errors: Errors = .standard, isStored: Bool = false,
    _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    let options = Options(document, owner: owner, errors: errors, isStored: isStored)
    let result: Result
    do throws(EngineError) { result = try body(options) } catch {
      throw options.missingError ?? error
    }
    if !options.isFullyRead, !isStored, !options.takesRemainder { try options.rejectUnreadFields() }
    if let error = options.missingError { throw error }
    return result
  }

  /// Reads a value that must be a document.
  package static func read<Result>(
    value: BSONValue, of owner: String, errors: Errors = .standard, isStored: Bool = false,
    _ body: (Options) throws(EngineError) -> Result
  ) throws(EngineError) -> Result {
    guard let document = value.document else { throw errors.notObject(owner, value.type) }
    return try read(document, of: owner, errors: errors, isStored: isStored, body)
  }

  /// Consumes a field of any type, null included.
  package func value(_ name: String) -> BSONValue? { withField(name) { $0.value } }

  /// Consumes a field and passes it to `body` without decoding it.
  package func withField<Result>(_ name: String, _ body: (BSONView) -> Result) -> Result? {
    if knownNames.isEmpty { knownNames.reserveCapacity(24) }
    knownNames.append(name)
    var name = name
    return name.withUTF8 { bytes in
      let wanted = UnsafeRawBufferPointer(bytes)
      guard nameBits & Self.bit(of: wanted) != 0 else { return nil }
      return source.withView { view in
        var position = 0
        var elements = view.elements
        while let element = elements.next() {
          if element.nameCount == wanted.count, BSONOrder.compare(element.nameBytes, wanted) == 0 {
            consumed |= 1 << position
            return body(element.view)
          }
          position += 1
        }
        return nil
      }
    }
  }

  /// Whether all fields have been consumed, which lets frequent commands skip their rare options.
  package var isFullyRead: Bool { consumed == all }

  /// Whether a field is present. This does not consume it.
  package func has(_ name: String) -> Bool { source.withView { $0.field(name) != nil } }

  /// Consumes the fields that were not read yet: for a document whose other fields are data, or
  /// one that is passed on to another reader.
  package func remainder() -> BSONDocument {
    takesRemainder = true
    return BSONDocument(source.filter { !knownNames.contains($0.name) })
  }

  /// Records that a required field is absent, and returns `placeholder`.
  func missing<Value>(_ name: String, _ code: Code?, placeholder: Value) -> Value {
    if missingError == nil { missingError = errors.missing(owner, name, code) }
    return placeholder
  }

  private func rejectUnreadFields() throws(EngineError) {
    let unread = source.withView { view -> String? in
      var position = 0
      var elements = view.elements
      while let element = elements.next() {
        if consumed >> position & 1 == 0 { return element.name }
        position += 1
      }
      return nil
    }
    guard let unread else { return }
    if knownNames.contains(unread) {
      throw .server(40413, "BSON field '\(owner).\(unread)' is a duplicate field")
    }
    throw errors.unknown(owner, unread, hint: NearestName.hint(unread, among: knownNames))
  }
}
