import CCompression

extension Codec {
  /// zlib selects the container by the sign and offset of the window size.
  var windowBits: Int32 { self == .deflate ? -15 : self == .gzip ? 15 + 16 : 15 }
}

extension z_stream {
  /// A stream on the heap, because zlib keeps a pointer to it.
  static func allocated() -> UnsafeMutablePointer<z_stream> {
    let stream = UnsafeMutablePointer<z_stream>.allocate(capacity: 1)
    stream.initialize(to: z_stream())
    return stream
  }

  /// Calls `deflate` or `inflate` once, and removes the consumed bytes from the input.
  /// - Returns: zlib's status, and the number of bytes written.
  static func step(
    _ stream: UnsafeMutablePointer<z_stream>, _ input: inout UnsafeRawBufferPointer,
    _ output: UnsafeMutableRawBufferPointer, _ call: (UnsafeMutablePointer<z_stream>) -> Int32
  ) -> (status: Int32, count: Int) {
    let (available, capacity) = (UInt32(clamping: input.count), UInt32(clamping: output.count))
    stream.pointee.next_in = UnsafeMutablePointer(
      mutating: input.baseAddress?.assumingMemoryBound(to: UInt8.self))
    stream.pointee.next_out = output.baseAddress?.assumingMemoryBound(to: UInt8.self)
    (stream.pointee.avail_in, stream.pointee.avail_out) = (available, capacity)
    let status = call(stream)
    input = input.dropping(Int(available - stream.pointee.avail_in))
    return (status, Int(capacity - stream.pointee.avail_out))
  }
}
