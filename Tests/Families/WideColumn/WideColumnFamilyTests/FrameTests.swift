import Testing

@testable import CQLWire

@Suite struct FrameTests {
  @Test func `only a frame with a whole message is marked as self-contained`() {
    let (payloadSizeMax, overheadBytes) = ((1 << 17) - 1, 10)
    var (short, long): ([UInt8], [UInt8]) = ([], [])
    CQLFrame.append([UInt8](repeating: 1, count: payloadSizeMax), to: &short)
    CQLFrame.append([UInt8](repeating: 1, count: payloadSizeMax + 5), to: &long)
    // The flag is bit 17 of a frame's header.
    let flags = [short[2], long[2], long[payloadSizeMax + overheadBytes + 2]].map { $0 & 2 != 0 }
    #expect(flags == [true, false, false])
  }
}
