import EngineAPI

/// Encodes ring messages as JSON arrays: `["store", 12, 0, {"set": [1, 2]}]`.
///
/// Only CRDT cells have an encoding, and hints are not encoded.
extension RingMessage {
  var json: JSON {
    switch self {
    case .put(let number, let key, let cell, _): ["store", .int(number), .int(key), cell.json]
    case .putResponse(let number): ["stored", .int(number)]
    case .get(let number, let key): ["fetch", .int(number), .int(key)]
    case .getResponse(let number, let cell): ["fetched", .int(number), cell?.json ?? .null]
    case .hintedHandoff(let hint, let key, let cell):
      ["hand-over", .int(hint), .int(key), cell.json]
    case .hintedHandoffResponse(let hint): ["taken-over", .int(hint)]
    case .merkleHashes(let range, let hashes):
      [
        "compare", .int(range.level), .int(range.index),
        .array(hashes.map { .string(String($0, radix: 16)) }),
      ]
    case .syncRange(let range, let cells, let wantsResponse):
      [
        "exchange", .int(range.level), .int(range.index),
        .array(cells.map { [.int($0.key), $0.cell.json] }), .bool(wantsResponse),
      ]
    }
  }

  /// Decodes a message; nil if it is malformed.
  init?(json: JSON) {
    guard case .array(let parts) = json, let name = parts.first?.stringValue else { return nil }
    let numbers = parts.dropFirst().map { $0.intValue ?? 0 }
    var range: MerkleRange { MerkleRange(level: numbers[0], index: numbers[1]) }
    switch (name, parts.count) {
    case ("store", 4):
      guard let cell = Cell(json: parts[3]) else { return nil }
      self = .put(number: numbers[0], key: numbers[1], cell, hintedFor: nil)
    case ("stored", 2): self = .putResponse(number: numbers[0])
    case ("fetch", 3): self = .get(number: numbers[0], key: numbers[1])
    case ("fetched", 3): self = .getResponse(number: numbers[0], Cell(json: parts[2]))
    case ("hand-over", 4):
      guard let cell = Cell(json: parts[3]) else { return nil }
      self = .hintedHandoff(hint: numbers[0], key: numbers[1], cell)
    case ("taken-over", 2): self = .hintedHandoffResponse(hint: numbers[0])
    case ("compare", 4) where range.isValid:
      guard case .array(let hashes) = parts[3] else { return nil }
      self = .merkleHashes(
        range, hashes.compactMap { $0.stringValue.flatMap { UInt64($0, radix: 16) } })
    case ("exchange", 5) where range.isValid:
      guard case .array(let list) = parts[3] else { return nil }
      let cells = list.compactMap { pair -> KeyedCell? in
        guard case .array(let parts) = pair, parts.count == 2, let key = parts[0].intValue,
          let cell = Cell(json: parts[1])
        else { return nil }
        return KeyedCell(key: key, cell: cell)
      }
      self = .syncRange(range, cells, wantsResponse: parts[4] == true)
    default: return nil
    }
  }
}

extension Cell {
  fileprivate var json: JSON {
    func list(_ numbers: [Int]) -> JSON { .array(numbers.map { .int($0) }) }
    return switch self {
    case .set(let elements): ["set": list(elements)]
    case .counter(let added, let taken): ["added": list(added), "taken": list(taken)]
    case .newest, .siblings: .null
    }
  }

  fileprivate init?(json: JSON) {
    if let elements = json["set"]?.intValues {
      self = .set(elements)
    } else if let added = json["added"]?.intValues, let taken = json["taken"]?.intValues {
      self = .counter(added: added, taken: taken)
    } else {
      return nil
    }
  }
}
