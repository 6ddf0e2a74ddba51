/// How a document was changed, which decides how the oplog and change events describe the change.
enum UpdateKind {
  case replacement
  /// A pipeline update. The diff or the whole document is logged, whichever is smaller.
  case computed
  /// An update with operators, each of which is logged at its own path.
  case paths([Path])

  /// The path of one operator, or what remains of it below a field.
  struct Path {
    var parts: ArraySlice<UpdatePart>
    /// A `$push`, which logs only its new elements if it left the others alone.
    var isPush = false
  }
}

extension [UpdateKind.Path] {
  /// The paths that continue in a field or an array element.
  func below(_ name: String) -> [UpdateKind.Path] {
    compactMap { path in
      guard let first = path.parts.first, !first.isName || first == .name(name) else { return nil }
      return UpdateKind.Path(parts: path.parts.dropFirst(), isPush: path.isPush)
    }
  }
}
