import EngineAPI

/// A buffer of rows: the values of selected slots, stored row by row.
struct RowStore {
  let slots: [Int]
  private(set) var values: ContiguousArray<GraphValue> = []
  private(set) var count = 0

  init(slots: [Int]) { self.slots = slots }

  mutating func append(_ frame: Frame) throws(EngineError) {
    try frame.context.reserve(slots.count, in: values)
    for slot in slots { values.append(frame.slots[slot]) }
    count += 1
    if count & 0x3FF == 0 {
      try frame.context.poll(taking: 1024 * max(1, slots.count) * MemoryLayout<GraphValue>.stride)
    }
  }

  func load(_ row: Int, into frame: Frame) {
    let start = row * slots.count
    for (offset, slot) in slots.enumerated() { frame.slots[slot] = values[start + offset] }
  }
}
