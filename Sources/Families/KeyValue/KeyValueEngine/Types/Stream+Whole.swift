/// Whole-value operations on streams: size, copy and freeing.
extension Entry {
  /// The number of entries in a stream.
  var streamLength: Int { Stream.at(payload: payload).pointee.length }

  func freeStream() { Stream.free(Stream.at(payload: payload)) }

  /// The heap usage of a stream and its groups in bytes.
  var streamSizeBytes: Int { Stream.at(payload: payload).pointee.sizeBytes }

  /// A deep copy of a stream, as the payload of an entry of the same kind.
  func copyStream(_ heap: Heap) -> UInt64 {
    var bytes: [UInt8] = []
    let codec = ValueCodec(heap: heap, hashSeed: 0)
    codec.encodeStream(self, into: &bytes)
    var offset = 0
    // Decoding cannot fail, because the bytes were just encoded.
    return withWord(bytes) { codec.decodeStream($0, at: &offset) }?.payload
      ?? UInt64(UInt(bitPattern: Stream.make(heap: heap)))
  }
}
