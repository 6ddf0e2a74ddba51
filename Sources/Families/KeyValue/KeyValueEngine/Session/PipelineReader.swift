import EngineAPI

/// Splits the leading commands of a client's input into words, and prefetches their keys.
///
/// It accepts only RESP arrays that read or write keys and that cannot block, run a script or
/// change the session. The words point into the input, and are valid until the next call.
final class PipelineReader {
  struct Request {
    /// The command's index in ``CommandTable``.
    let commandIndex: Int
    let words: Words
    /// The request's end offset in the input.
    let end: Int
  }

  private static let requestCountMax = 32
  private static let wordCountMax = 512

  private let requests = UnsafeMutablePointer<Request>.allocate(capacity: requestCountMax)
  private let words = UnsafeMutablePointer<Word>.allocate(capacity: wordCountMax)

  deinit {
    requests.deallocate()
    words.deallocate()
  }

  func read(_ input: Word) -> UnsafeBufferPointer<Request> {
    let table = CommandTable.shared
    var reader = ProtocolReader(input)
    var (requestCount, usedWordCount) = (0, 0)
    reading: while requestCount < Self.requestCountMax,
      let count = reader.header(UInt8(ascii: "*")), count > 0,
      count <= Self.wordCountMax - usedWordCount
    {
      let start = words + usedWordCount
      for index in 0..<count {
        guard let word = reader.bulk(requiresCRLF: true) else { break reading }
        start[index] = word
      }
      guard let index = table.index(of: start[0]), table.isPipelined[index] else { break }
      requests[requestCount] = Request(
        commandIndex: index, words: Words(start: start, count: count), end: reader.offset)
      (requestCount, usedWordCount) = (requestCount + 1, usedWordCount + count)
    }
    return UnsafeBufferPointer(start: requests, count: requestCount)
  }

  /// Assumes that the second word is the key. A wrong guess only causes a useless prefetch.
  func prefetch(_ requests: UnsafeBufferPointer<Request>, in table: EntryTable) {
    guard requests.count > 1, table.count > EntryTable.cachedKeyCountMax else { return }
    var rest = requests.makeIterator()
    table.prefetchKeys { rest.next().map { $0.words[min(1, $0.words.count - 1)] } }
  }
}
