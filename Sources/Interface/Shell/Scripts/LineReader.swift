import EngineAPI

/// Reads a stream in 64 KiB chunks and splits it into lines, without copying them or creating
/// strings.
///
///     buffer   … consumed │ start … line … LF │ more lines … end │ free
///
/// The buffer grows only if a single line or multiline statement does not fit.
public struct LineReader {
  public static let bufferSizeBytes = 64 << 10
  /// The maximum size of a line or statement. Longer input is cut off as if at end of file.
  public static let lineSizeBytesMax = 1 << 30

  /// The read buffer. The bytes in `start ..< end` are not yet consumed.
  private(set) var buffer: [UInt8]
  private(set) var start = 0
  private(set) var end = 0
  /// Whether the source has reached end of file.
  private(set) var isAtEnd = false
  /// The total number of bytes read from the source.
  private(set) var readSizeBytes = 0
  let source: ScriptInput

  public init(_ source: any InputSource) {
    self.source = ScriptInput(source)
    buffer = [UInt8](repeating: 0, count: Self.bufferSizeBytes)
  }

  /// The offset just past the current line, including its line feed; nil at the end of the input.
  mutating func nextLineEnd() -> Int? {
    if let bufferedLineEnd { return bufferedLineEnd }
    var searched = end - start
    while fill() {
      if let found = lineFeed(from: start + searched) { return found + 1 }
      searched = end - start
    }
    return start < end ? end : nil
  }

  /// Extends the text by at least `count` bytes, to a line boundary or the end of the input, and
  /// returns its new end. It may add fewer if the input pauses, because the writer may be waiting
  /// for a result.
  mutating func extend(beyond lineEnd: Int, byAtLeast count: Int) -> Int {
    let have = lineEnd - start
    let wanted = have + max(1, count)
    // The caller scans the whole text again, so a longer text needs a longer pause.
    let pauseMilliseconds = 10 + have / Self.bufferSizeBytes
    while end - start < wanted {
      if end - start > have, !isAtEnd, !source.waitForInput(milliseconds: pauseMilliseconds),
        let last = buffer[(start + have)..<end].lastIndex(of: 0x0A)
      {
        return last + 1
      }
      guard fill() else { break }
    }
    var searched = min(wanted - 1, end - start)
    while true {
      if let found = lineFeed(from: start + searched) { return found + 1 }
      searched = end - start
      guard fill() else { return end }
    }
  }

  /// Whether more text follows an offset, without blocking for input.
  func hasMore(beyond offset: Int) -> Bool {
    if offset < end { return true }
    return !isAtEnd && (source.sizeBytes != nil || source.waitForInput(milliseconds: 0))
  }

  /// The end of the next line if it is already fully buffered; otherwise nil.
  var bufferedLineEnd: Int? { lineFeed(from: start).map { $0 + 1 } }

  /// Marks the buffer as consumed up to `offset`.
  mutating func consume(to offset: Int) { start = offset }

  /// Puts text before the unconsumed input.
  mutating func prepend(_ text: [UInt8]) {
    let reused = min(start, text.count)
    buffer.replaceSubrange(start - reused..<start, with: text)
    start -= reused
    end += text.count - reused
  }

  /// Reads more input, and returns false at its end. If the buffer is full, the unconsumed text
  /// first moves to the front, so offsets change and `start` becomes 0.
  private mutating func fill() -> Bool {
    guard !isAtEnd else { return false }
    if start > 0 {
      if start < end {
        buffer.withUnsafeMutableBytes { bytes in
          bytes.copyMemory(
            from: UnsafeRawBufferPointer(rebasing: UnsafeRawBufferPointer(bytes)[start..<end]))
        }
      }
      end -= start
      start = 0
    }
    if end == buffer.count {
      guard buffer.count < Self.lineSizeBytesMax else {
        isAtEnd = true
        return false
      }
      buffer += [UInt8](repeating: 0, count: buffer.count)
    }
    let offset = end
    let count = buffer.withUnsafeMutableBytes { bytes in
      source.read(into: UnsafeMutableRawBufferPointer(rebasing: bytes[offset...]))
    }
    readSizeBytes += count
    end += count
    isAtEnd = count == 0
    return count > 0
  }

  /// The offset of the first line feed at or after an offset.
  private func lineFeed(from offset: Int) -> Int? {
    buffer.withUnsafeBytes {
      ByteSearch.firstIndex(
        of: 0x0A, in: UnsafeRawBufferPointer(rebasing: $0[..<end]), from: offset)
    }
  }
}
