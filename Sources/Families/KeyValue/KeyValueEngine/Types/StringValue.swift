/// String values. They are stored as an integer if possible, inline in the entry up to 44 bytes,
/// and otherwise in a blob.
extension Database {
  /// Sets a key to a string, replacing a value of any type.
  /// - Parameter expiry: nil removes an expiry.
  @discardableResult
  mutating func setString(
    _ key: Word, to value: Word, present: Entry?, expiry: Int64?, as form: StringForm = .compact
  ) -> Entry {
    let (kind, payload) = Self.encoding(of: value, form)
    if let entry = present {
      if canOverwrite(entry, kind: kind, payload: payload), entry.hasExpiry == (expiry != nil) {
        overwrite(entry, kind: kind, payload: payload, value: value, expiry: expiry)
        return entry
      }
      freeValue(of: entry)
      return rebuild(
        entry, kind: kind, payload: filled(kind, payload, value),
        inlineValue: kind == .inlineString ? value : Word(start: nil, count: 0), expiry: expiry)
    }
    return insert(
      key, kind: kind, payload: filled(kind, payload, value),
      inlineValue: kind == .inlineString ? value : Word(start: nil, count: 0), expiry: expiry)
  }

  /// Sets a key that holds a string to an integer, keeping its expiry.
  @discardableResult
  mutating func setInteger(_ key: Word, to value: Int64, present: Entry?) -> Entry {
    let payload = UInt64(bitPattern: value)
    guard let entry = present else {
      return insert(key, kind: .integerString, payload: payload)
    }
    if entry.kind == .integerString {
      entry.payload = payload
      return entry
    }
    entry.freeValue(heap)
    return rebuild(entry, kind: .integerString, payload: payload, expiry: entry.expiry)
  }

  /// Returns a string as a mutable blob, converting it if necessary. If a change reallocates the
  /// blob, store it with ``storeBlob(_:in:)``.
  mutating func blobForWriting(_ entry: Entry, reserving size: Int) -> (Entry, Blob) {
    if entry.kind == .blobString { return (entry, Blob(payload: entry.payload)) }
    var blob = Blob(capacity: max(size, 0), heap: heap)
    entry.withString { blob.append($0, heap: heap) }
    let newEntry = rebuild(
      entry, kind: .blobString, payload: blob.payload, expiry: entry.expiry)
    return (newEntry, blob)
  }

  private static func encoding(of value: Word, _ form: StringForm) -> (Entry.Kind, UInt64) {
    if form == .raw { return (.blobString, 0) }
    if form == .compact, value.count <= 20, let integer = value.integer {
      return (.integerString, UInt64(bitPattern: integer))
    }
    if value.count <= Entry.inlineValueSizeMax { return (.inlineString, UInt64(value.count)) }
    return (.blobString, 0)
  }

  private func filled(_ kind: Entry.Kind, _ payload: UInt64, _ value: Word) -> UInt64 {
    kind == .blobString ? Blob(value, heap: heap).payload : payload
  }

  private func canOverwrite(_ entry: Entry, kind: Entry.Kind, payload: UInt64) -> Bool {
    guard entry.kind == kind else { return false }
    return kind == .integerString || kind == .inlineString && entry.payload == payload
  }

  private mutating func overwrite(
    _ entry: Entry, kind: Entry.Kind, payload: UInt64, value: Word, expiry: Int64?
  ) {
    if kind == .integerString {
      entry.payload = payload
    } else if let source = value.baseAddress {
      entry.inlineValueAddress.copyMemory(from: source, byteCount: value.count)
    }
    if let expiry {
      entry.setExpiry(expiry)
      expiries.reorder(entry)
    }
  }
}

/// The encodings that a command may choose from for the string that it stores.
enum StringForm {
  case compact
  /// Any encoding except `int`.
  case text
  case raw
}

extension Entry {
  var isString: Bool {
    switch kind {
    case .inlineString, .blobString, .integerString: true
    default: false
    }
  }

  /// Calls `body` with the bytes of a string entry.
  @inline(__always)
  func withString<Result>(_ body: (Word) -> Result) -> Result {
    switch kind {
    case .inlineString: body(inlineValue)
    case .blobString: body(Blob(payload: payload).bytes)
    default: withDigits(Int64(bitPattern: payload), body)
    }
  }

  /// The size of a string entry in bytes.
  var stringSize: Int { withString(\.count) }
}
