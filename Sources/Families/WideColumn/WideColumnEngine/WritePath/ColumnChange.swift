/// The change that a statement makes to one column of each affected row.
enum ColumnChange {
  /// No change, because the driver left the value unset.
  case none
  /// Replaces the whole value; nil deletes it.
  case set([UInt8]?)
  /// `DELETE column`. Unlike setting null, it also removes elements with the same timestamp.
  case delete
  /// Adds elements, overwriting any that have the same cell path.
  case addParts(of: [UInt8])
  case prependElements(of: [UInt8])
  /// Removes the list elements that equal any of these values.
  case removeElements([[UInt8]])
  /// Removes set elements, or map entries by key.
  case removeParts([[UInt8]])
  /// Sets a list element by index; nil deletes it.
  case setIndex(Int, [UInt8]?)
  case removeIndex(Int)
  /// Sets a map entry; nil deletes it.
  case setEntry(key: [UInt8], [UInt8]?)
  /// Sets a field of a user type; nil deletes it.
  case setField(Int, [UInt8]?)
  /// Increments a counter, or decrements it if the amount is negative.
  case increment(Int64)

  /// Whether the change must read the current list before writing.
  var readsList: Bool {
    switch self {
    case .removeElements, .setIndex, .removeIndex: true
    default: false
    }
  }
}

/// A change together with the slot of its column.
struct SlotChange {
  var slot: Int
  var change: ColumnChange
}
