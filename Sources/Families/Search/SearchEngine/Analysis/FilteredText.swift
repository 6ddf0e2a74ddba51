import Core

/// A stage of an analyzer that changes the text before it is tokenized.
struct CharacterFilter {
  var name: String
  var apply: (FilteredText, AnalysisMeter) -> FilteredText
}

/// A text that character filters have changed, which can map its offsets back to the original.
struct FilteredText {
  /// Maps offsets from `offset` onward to offsets from `origin` onward in the previous text.
  private typealias Correction = (offset: Int, origin: Int)

  var bytes: [UInt8]
  /// One sorted list for each change of the text.
  private var corrections: [[Correction]] = []

  init(_ bytes: [UInt8]) { self.bytes = bytes }

  var isChanged: Bool { !corrections.isEmpty }

  /// The offset in the original text.
  func original(_ offset: Int) -> Int {
    corrections.reversed().reduce(offset) { offset, list in
      let count = list.partitionPoint { $0.offset <= offset }
      return count == 0 ? offset : list[count - 1].origin + offset - list[count - 1].offset
    }
  }

  /// Replaces ranges, which must be sorted.
  ///
  /// As in Lucene, the characters of a replacement correspond to the replaced ones in turn, and
  /// those that are left over correspond to the last one.
  func replacing(_ changes: [(range: Range<Int>, bytes: [UInt8])], _ meter: AnalysisMeter)
    -> FilteredText
  {
    guard !changes.isEmpty,
      meter.reserve(2 * changes.reduce(bytes.count) { $0 + 16 + 17 * $1.bytes.count })
    else { return self }
    var (result, list, copied) = ([UInt8](), [Correction](), 0)
    for (range, replacement) in changes {
      result += bytes[copied..<range.lowerBound]
      var origin = range.lowerBound
      for start in replacement.characterStarts {
        let offset = result.count + start
        if list.last.map({ $0.origin + offset - $0.offset }) ?? offset != origin {
          list.append((offset, origin))
        }
        if origin < range.upperBound, case let end = bytes.scalar(at: origin).end,
          end < range.upperBound
        {
          origin = end
        }
      }
      result += replacement
      copied = range.upperBound
      list.append((result.count, copied))
    }
    var text = FilteredText(result + bytes[copied...])
    text.corrections = corrections + [list]
    return text
  }
}
