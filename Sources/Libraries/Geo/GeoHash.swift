/// A cell of a grid over the earth, as the interleaved bits of its column and row (Morton order).
///
///     step 1:  ┌────┬────┐
///              │ 01 │ 11 │    Each step halves the cell in both directions and appends
///              ├────┼────┤    one bit of longitude and one bit of latitude.
///              │ 00 │ 10 │
///              └────┴────┘
///
/// **Source:** G. Niemeyer's geohash, 2008. The arithmetic follows Redis's geohash.c.
public struct GeoHash: Equatable, Sendable {
  public let bits: UInt64
  /// How many times the grid is halved, from 1 to 30.
  public let step: Int
  /// The latitudes that the grid covers.
  private let latitudes: ClosedRange<Double>

  private static let alphabet = Array("0123456789bcdefghjkmnpqrstuvwxyz".utf8)

  public init(bits: UInt64, step: Int, latitudes: ClosedRange<Double> = -90...90) {
    (self.bits, self.step, self.latitudes) = (bits, step, latitudes)
  }

  /// The cell of a point, which must be within the grid. A point on the northern or eastern edge
  /// gets a cell just outside it, as in Redis.
  public init(_ point: GeoPoint, step: Int, latitudes: ClosedRange<Double> = -90...90) {
    let scale = Double(UInt64(1) << UInt64(step))
    let latitude =
      (point.latitude - latitudes.lowerBound) / (latitudes.upperBound - latitudes.lowerBound)
    let longitude = (point.longitude + 180) / 360
    let bits = Self.spread(UInt32(latitude * scale)) | Self.spread(UInt32(longitude * scale)) << 1
    self.init(bits: bits, step: step, latitudes: latitudes)
  }

  /// The center of the cell that 1 to 12 base-32 characters name; nil for any other text.
  public static func center(of text: String) -> GeoPoint? {
    let count = text.utf8.count
    guard 1...12 ~= count else { return nil }
    var bits: UInt64 = 0
    for byte in text.utf8 {
      guard let value = alphabet.firstIndex(of: byte) else { return nil }
      bits = bits << 5 | UInt64(value)
    }
    if count % 2 == 0 { return GeoHash(bits: bits, step: count * 5 / 2).center }
    // The last bit of latitude is missing, so the text names two cells, one above the other.
    let south = GeoHash(bits: bits << 1, step: (count * 5 + 1) / 2)
    return GeoPoint(longitude: south.center.longitude, latitude: south.area.latitudes.upperBound)
  }

  /// The leading bits in base 32. Each character takes five of the `2 * step` bits.
  public func text(length: Int) -> String {
    let values = (1...length).map { Int(bits >> UInt64(2 * step - 5 * $0) & 31) }
    return String(decoding: values.map { Self.alphabet[$0] }, as: UTF8.self)
  }

  public var area: (longitudes: ClosedRange<Double>, latitudes: ClosedRange<Double>) {
    let cells = Double(UInt64(1) << UInt64(step))
    func range(_ bits: UInt64, of whole: ClosedRange<Double>) -> ClosedRange<Double> {
      let (index, length) = (Double(Self.gathered(bits)), whole.upperBound - whole.lowerBound)
      let start = whole.lowerBound + index / cells * length
      return start...whole.lowerBound + (index + 1) / cells * length
    }
    return (range(bits >> 1, of: -180...180), range(bits, of: latitudes))
  }

  /// The center of the cell, or the nearest point of the grid if the cell is outside it.
  public var center: GeoPoint {
    let area = area
    let longitude = (area.longitudes.lowerBound + area.longitudes.upperBound) / 2
    let latitude = (area.latitudes.lowerBound + area.latitudes.upperBound) / 2
    return GeoPoint(
      longitude: min(longitude, 180), latitude: min(latitude, latitudes.upperBound))
  }

  /// The adjacent cell in the direction of the arguments' signs. The grid wraps around.
  public func neighbor(east: Int, north: Int) -> GeoHash {
    let eastMask: UInt64 = 0xAAAA_AAAA_AAAA_AAAA >> UInt64(64 - step * 2)
    let northMask: UInt64 = 0x5555_5555_5555_5555 >> UInt64(64 - step * 2)
    var x = bits & 0xAAAA_AAAA_AAAA_AAAA
    var y = bits & 0x5555_5555_5555_5555
    // Set or clear the other coordinate's bits, so that a carry or borrow propagates through them.
    if east > 0 { x = (x &+ (northMask + 1)) & eastMask }
    if east < 0 { x = ((x | northMask) &- (northMask + 1)) & eastMask }
    if north > 0 { y = (y &+ (eastMask + 1)) & northMask }
    if north < 0 { y = ((y | eastMask) &- (eastMask + 1)) & northMask }
    return GeoHash(bits: x | y, step: step, latitudes: latitudes)
  }

  /// Spreads the bits of a value over the even bit positions, for Morton interleaving.
  private static func spread(_ value: UInt32) -> UInt64 {
    var bits = UInt64(value)
    bits = (bits | bits << 16) & 0x0000_FFFF_0000_FFFF
    bits = (bits | bits << 8) & 0x00FF_00FF_00FF_00FF
    bits = (bits | bits << 4) & 0x0F0F_0F0F_0F0F_0F0F
    bits = (bits | bits << 2) & 0x3333_3333_3333_3333
    return (bits | bits << 1) & 0x5555_5555_5555_5555
  }

  /// Extracts the even bits of a value; the inverse of `spread`.
  private static func gathered(_ value: UInt64) -> UInt32 {
    var bits = value & 0x5555_5555_5555_5555
    bits = (bits | bits >> 1) & 0x3333_3333_3333_3333
    bits = (bits | bits >> 2) & 0x0F0F_0F0F_0F0F_0F0F
    bits = (bits | bits >> 4) & 0x00FF_00FF_00FF_00FF
    bits = (bits | bits >> 8) & 0x0000_FFFF_0000_FFFF
    return UInt32(truncatingIfNeeded: bits | bits >> 16)
  }
}
