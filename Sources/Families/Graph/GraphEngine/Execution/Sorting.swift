import EngineAPI

struct SortKey {
  var evaluate: Evaluator
  var isDescending: Bool
}

/// Implements ORDER BY. With a LIMIT it is a top-N sort, which discards rows early.
enum Sorting {
  static func stage(
    _ keys: [SortKey], keeping slots: [Int], skip: QueryCompiler.RowNumber?,
    limit: QueryCompiler.RowNumber?
  ) -> Stage {
    { next in
      var rows = Rows(keys, slots)
      var bounds: (skip: Int, limit: Int)?
      return Flow(
        push: { (frame) throws(EngineError) in
          if bounds == nil { bounds = (try skip?(frame) ?? 0, try limit?(frame) ?? .max) }
          try rows.append(frame)
          if let (skip, limit) = bounds, limit < 1 << 20, skip < 1 << 20 {
            try rows.keepFirst(skip + limit, frame.context)
          }
          return true
        },
        finish: { (frame) throws(EngineError) in
          let (skip, limit) = (try skip?(frame) ?? 0, try limit?(frame) ?? .max)
          for index in try rows.sorted(frame.context).dropFirst(skip).prefix(limit) {
            rows.load(index, into: frame)
            guard try next.push(frame) else { break }
          }
          try next.finish(frame)
        })
    }
  }

  private struct Rows {
    private let keys: [SortKey]
    private let slots: [Int]
    private var keyValues: ContiguousArray<GraphValue> = []
    private var values: ContiguousArray<GraphValue> = []
    private var count = 0

    init(_ keys: [SortKey], _ slots: [Int]) {
      self.keys = keys
      self.slots = slots
    }

    mutating func append(_ frame: Frame) throws(EngineError) {
      try frame.context.reserve(keys.count, in: keyValues)
      try frame.context.reserve(slots.count, in: values)
      for key in keys {
        let value = try key.evaluate(frame)
        if value.isContainer { try frame.context.measure(value) }
        keyValues.append(value)
      }
      for slot in slots { values.append(frame.slots[slot]) }
      count += 1
      if count & 0x3FF == 0 {
        try frame.context.poll(taking: 1024 * (keys.count + slots.count) * 16)
      }
    }

    func load(_ row: Int, into frame: Frame) {
      for (offset, slot) in slots.enumerated() {
        frame.slots[slot] = values[row * slots.count + offset]
      }
    }

    private func precedes(_ a: Int, _ b: Int) -> Bool {
      for (index, key) in keys.enumerated() {
        let order = GraphValue.compare(
          keyValues[a * keys.count + index], keyValues[b * keys.count + index])
        if order != 0 { return (order < 0) != key.isDescending }
      }
      // Break ties by input order, so that the sort is stable.
      return a < b
    }

    /// Sorts in runs and merges them, so that a long sort can be interrupted.
    func sorted(_ context: QueryContext) throws(EngineError) -> [Int] {
      let runLength = 1 << 15
      var runs: [[Int]] = []
      for start in stride(from: 0, to: count, by: runLength) {
        try context.poll(taking: runLength * MemoryLayout<Int>.stride)
        runs.append((start..<min(count, start + runLength)).sorted(by: precedes))
      }
      while runs.count > 1 {
        var merged: [[Int]] = []
        for index in stride(from: 0, to: runs.count - 1, by: 2) {
          merged.append(try merge(runs[index], runs[index + 1], context))
        }
        if runs.count % 2 == 1 { merged.append(runs[runs.count - 1]) }
        runs = merged
      }
      return runs.first ?? []
    }

    private func merge(_ a: [Int], _ b: [Int], _ context: QueryContext) throws(EngineError) -> [Int]
    {
      var (merged, first, second): ([Int], Int, Int) = ([], 0, 0)
      merged.reserveCapacity(a.count + b.count)
      while first < a.count, second < b.count {
        if merged.count & 0x7FFF == 0 { try context.poll() }
        if precedes(b[second], a[first]) {
          merged.append(b[second])
          second += 1
        } else {
          merged.append(a[first])
          first += 1
        }
      }
      return merged + a[first...] + b[second...]
    }

    /// Discards all but the top `wanted` rows, once the buffer holds many more than that.
    mutating func keepFirst(_ wanted: Int, _ context: QueryContext) throws(EngineError) {
      guard count >= 4096, count >= 4 * wanted else { return }
      let kept = try sorted(context).prefix(wanted)
      var (newKeys, newValues) = (ContiguousArray<GraphValue>(), ContiguousArray<GraphValue>())
      for row in kept {
        newKeys += keyValues[row * keys.count..<(row + 1) * keys.count]
        newValues += values[row * slots.count..<(row + 1) * slots.count]
      }
      (keyValues, values, count) = (newKeys, newValues, kept.count)
    }
  }
}
