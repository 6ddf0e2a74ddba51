/// The diff of an updated document, in the oplog's format.
///
///     {d: {gone: false}, u: {changed: 5}, i: {new: 1}, sinner: {u: {…}}}
///     {a: true, l: 3, u0: "x", s2: {…}}                                      for an array
///
/// | field | |
/// | --- | --- |
/// | `d`, `u`, `i` | fields that were deleted, updated in place, or appended |
/// | `s` and a name | a nested diff for that field |
/// | `a`, `l` | marks an array diff, and gives the array's new length |
///
/// **Source:** MongoDB 7.0, db/update/document_diff_serialization.h.
enum DocumentDiff {
  /// An oplog entry needs this much more room for a diff than for a whole document.
  private static let overheadBytes = 15

  /// - Returns: nil if the whole new document is logged.
  static func make(_ old: UnsafeRawPointer, _ new: UnsafeRawPointer, _ kind: UpdateKind)
    -> BSONDocument?
  {
    let (old, new) = (BSONView(.document, old), BSONView(.document, new))
    switch kind {
    case .replacement: return nil
    case .paths(let paths): return fields(old, new, paths)
    case .computed:
      let diff = fields(old, new, nil)
      return diff.sizeBytes + overheadBytes < new.sizeBytes ? diff : nil
    }
  }

  private static func isSame(_ a: BSONView, _ b: BSONView) -> Bool {
    guard a.type == b.type else { return false }
    return BSONOrder.compare(a.bytes, b.bytes) == 0
  }

  private static func fields(_ old: BSONView, _ new: BSONView, _ paths: [UpdateKind.Path]?)
    -> BSONDocument
  {
    var (before, after) = skipCommonPrefix(old, new)
    // Most updates only change existing fields, so the other writers start without capacity.
    var writer = BSONWriter()
    var (deleted, inserted) = (BSONWriter(capacity: 0), BSONWriter(capacity: 0))
    var inner: [(String, BSONDocument)] = []
    var counts = (deleted: 0, updated: 0, inserted: 0)
    var next = after.next()
    while let element = before.next() {
      guard let found = next, BSONOrder.compare(found.nameBytes, element.nameBytes) == 0 else {
        // The field was removed or has moved. A moved field is logged as an insert later.
        if counts.deleted == 0 { deleted = BSONWriter() }
        deleted.append(element.nameBytes, .bool(false))
        counts.deleted += 1
        continue
      }
      next = after.next()
      if isSame(element.view, found.view) { continue }
      if let diff = nestedDiff(element, found.view, paths) {
        inner.append(("s" + element.name, diff))
      } else {
        if counts.updated == 0 { writer.begin("u", .document) }
        writer.append(found)
        counts.updated += 1
      }
    }
    if counts.updated > 0 { writer.end() }
    while let element = next {
      if counts.inserted == 0 { inserted = BSONWriter() }
      inserted.append(element)
      counts.inserted += 1
      next = after.next()
    }
    if counts.inserted > 0 { writer.append("i", .document(inserted.finish())) }
    for (name, diff) in inner { writer.append(name, .document(diff)) }
    let diff = writer.finish()
    if counts.deleted == 0 { return diff }
    // The deleted fields come first in a diff.
    return BSONDocument(
      [("d", .document(deleted.finish()))] + diff.map { ($0.name, $0.value) })
  }

  /// Skips the leading fields that are identical in both documents.
  private static func skipCommonPrefix(_ old: BSONView, _ new: BSONView) -> (
    BSONElements, BSONElements
  ) {
    let count = min(old.sizeBytes, new.sizeBytes)
    var offset = 4
    while offset &+ 8 <= count,
      old.start.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
        == new.start.loadUnaligned(fromByteOffset: offset, as: UInt64.self)
    {
      offset &+= 8
    }
    var elements = old.elements
    var position = old.start + 4
    while let element = elements.next() {
      let end = element.view.start + element.view.sizeBytes
      if end - old.start > offset { break }
      position = end
    }
    return (BSONElements(at: position), BSONElements(at: new.start + (position - old.start)))
  }

  /// The nested diff of a field; nil if its whole value is logged.
  /// - Parameter outer: the operators' paths from the field's parent on; nil for a pipeline.
  private static func nestedDiff(_ field: BSONElement, _ new: BSONView, _ outer: [UpdateKind.Path]?)
    -> BSONDocument?
  {
    let old = field.view
    guard old.type == new.type, old.type == .document || old.type == .array else { return nil }
    let paths = outer?.below(field.name)
    if let last = paths?.first(where: \.parts.isEmpty) {
      // The elements of both arrays, without the size and the final zero.
      let (before, after) = (old.bytes.dropFirst(4).dropLast(), new.bytes.dropFirst(4))
      return last.isPush && !before.isEmpty && after.starts(with: before)
        ? elements(old, new, nil) : nil
    }
    let diff = old.type == .document ? fields(old, new, paths) : elements(old, new, paths)
    guard let paths else { return diff.sizeBytes < new.sizeBytes ? diff : nil }
    let isForEach = paths.contains { $0.parts[$0.parts.startIndex].isName == false }
    return old.type == .array && isForEach && diff.count > 2 ? nil : diff
  }

  private static func elements(_ old: BSONView, _ new: BSONView, _ paths: [UpdateKind.Path]?)
    -> BSONDocument
  {
    var (before, after) = (old.elements, new.elements)
    var writer = BSONWriter()
    writer.append("a", .bool(true))
    var changes: [(String, BSONValue)] = []
    var (oldCount, newCount) = (0, 0)
    while let element = after.next() {
      let previous = before.next()
      if previous != nil { oldCount += 1 }
      let index = newCount
      newCount += 1
      if let previous, isSame(previous.view, element.view) { continue }
      // Nulls that pad an array up to a position are implied.
      let isPadding =
        previous == nil && element.view.type == .null
        && element.view.start + 1 < new.start + new.sizeBytes
      if isPadding, paths?.below(element.name).isEmpty == true { continue }
      if let previous, let diff = nestedDiff(previous, element.view, paths) {
        changes.append(("s\(index)", .document(diff)))
      } else {
        changes.append(("u\(index)", element.view.value))
      }
    }
    while before.next() != nil { oldCount += 1 }
    if newCount < oldCount { writer.append("l", .integer(newCount)) }
    for (name, value) in changes { writer.append(name, value) }
    return writer.finish()
  }

  // MARK: - Applying a diff

  static func apply(_ diff: BSONDocument, to old: UnsafeRawPointer) -> BSONDocument {
    var writer = BSONWriter(capacity: 256)
    applyFields(diff, BSONView(.document, old), &writer)
    return writer.finish()
  }

  private static func applyFields(
    _ diff: BSONDocument, _ old: BSONView, _ writer: inout BSONWriter
  ) {
    // Bytes are compared, because Swift treats canonically equivalent strings as equal.
    let deleted = Set((diff["d"]?.document?.names ?? []).map { Array($0.utf8) })
    let updated = diff["u"]?.document
    var elements = old.elements
    while let element = elements.next() {
      let name = element.name
      if !deleted.isEmpty, deleted.contains(Array(name.utf8)) { continue }
      if let value = updated?[name] {
        writer.append(element.nameBytes, value)
      } else if let inner = diff["s" + name]?.document {
        applyInside(inner, element.nameBytes, element.view, &writer)
      } else {
        writer.append(element)
      }
    }
    for (name, value) in diff["i"]?.document ?? [:] { writer.append(name, value) }
  }

  private static func applyInside(
    _ diff: BSONDocument, _ name: UnsafeRawBufferPointer, _ old: BSONView,
    _ writer: inout BSONWriter
  ) {
    writer.begin(name, old.type)
    if diff["a"] == true {
      applyElements(diff, old, &writer)
    } else {
      applyFields(diff, old, &writer)
    }
    writer.end()
  }

  private static func applyElements(
    _ diff: BSONDocument, _ old: BSONView, _ writer: inout BSONWriter
  ) {
    var changes: [Int: (isInner: Bool, value: BSONValue)] = [:]
    var count = 0
    for (name, value) in diff {
      guard let index = Int(name.dropFirst()) else { continue }
      changes[index] = (name.hasPrefix("s"), value)
      count = max(count, index + 1)
    }
    var elements = old.elements
    var index = 0
    let end = diff["l"]?.integer ?? .max
    while index < end {
      let element = elements.next()
      if element == nil, index >= count { break }
      let name = String(index)
      if let (isInner, value) = changes[index] {
        if isInner, let element, let inner = value.document {
          Array(name.utf8).withUnsafeBytes { applyInside(inner, $0, element.view, &writer) }
        } else {
          writer.append(name, value)
        }
      } else if let element {
        writer.append(name, element.view)
      } else {
        writer.append(name, BSONValue.null)
      }
      index += 1
    }
  }

  /// Converts a diff to a change event's `updateDescription`: the updated and the removed paths.
  /// - Parameter disambiguates: also lists the components of paths that have dotted or numeric
  ///   field names.
  static func description(_ diff: BSONDocument, disambiguates: Bool) -> BSONDocument {
    var (updated, ambiguous) = (BSONDocument(), BSONDocument())
    var (removed, truncated): ([BSONValue], [BSONValue]) = ([], [])
    func text(_ path: [BSONValue]) -> String {
      let text = path.map { $0.text ?? String($0.integer ?? 0) }.joined(separator: ".")
      let names = path.compactMap(\.text)
      if names.contains(where: { $0.contains(".") })
        || names.dropFirst().contains(where: { UInt($0) != nil })
      {
        ambiguous.append(text, .array(path))
      }
      return text
    }
    func collect(_ diff: BSONDocument, _ path: [BSONValue]) {
      let isArray = diff["a"] == true
      let inserted = Set(diff["i"]?.document?.names ?? [])
      for (name, value) in diff {
        switch name {
        case "a" where isArray: break
        case "l" where isArray: truncated.append(["field": .string(text(path)), "newSize": value])
        case "d" where !isArray:
          for field in value.document?.names ?? [] where !inserted.contains(field) {
            removed.append(.string(text(path + [.string(field)])))
          }
        case "u" where !isArray, "i" where !isArray:
          for (field, value) in value.document ?? [:] {
            updated.append(text(path + [.string(field)]), value)
          }
        default:
          let field = String(name.dropFirst())
          let inner = path + [isArray ? .integer(Int(field) ?? 0) : .string(field)]
          if name.hasPrefix("s"), let diff = value.document {
            collect(diff, inner)
          } else {
            updated.append(text(inner), value)
          }
        }
      }
    }
    collect(diff, [])
    let description: BSONDocument = [
      "updatedFields": .document(updated), "removedFields": .array(removed),
      "truncatedArrays": .array(truncated),
    ]
    return disambiguates
      ? description.setting("disambiguatedPaths", .document(ambiguous)) : description
  }
}
