package dev.rediscover.store;

import java.util.Arrays;

/// Memory for many small byte strings: cells in pages of 64 KiB, named by `int` addresses.
///
/// ```
///   page 1, cells of 56        page 2, cells of 16        page 3, cells of 56
///   +------+------+------+--   +--+--+--+--+--+--+--      +------+------+--
///   | cell | free | cell |     |  |  |  |  |  |  |        | cell | fresh ...
///   +------+------+------+--   +--+--+--+--+--+--+--      +------+------+--
///
///   address  =  page << 13 | cell number         cells with their own array: -handle
/// ```
///
/// A `byte[]` for each value would cost 16 bytes of header, and the garbage collector would copy
/// the young ones and walk over all of them. A page is one array, however many cells are in it; it
/// belongs to one cell size as long as one of its cells is in use, and goes back to the [ArrayPool]
/// when none is. This is a slab allocator (Bonwick 1994; memcached's `slabs.c`).
///
/// Sizes from 8 to 256 come in steps of 4 bytes, above that in eight steps from one power of two to
/// the next, so a cell has at most 7 bytes or an eighth too much. What is larger than 8 KiB gets an
/// array of its own. So does a small cell when all 16 GiB of addressable pages are taken.
///
/// Thread: engine.
/// Invariant: a page is on the list of its size exactly if it has room.
public final class ByteArena {
  /// The address of no cell.
  public static final int NOWHERE = 0;

  /// How large a page is.
  public static final int PAGE_BYTES = 1 << 16;

  /// The largest cell that lies in a page.
  static final int CELL_BYTES_MAX = PAGE_BYTES / 8;

  private static final int PAGE_BITS = 13;
  private static final int CELL_MASK = (1 << PAGE_BITS) - 1;
  private static final int CELL_BYTES_MIN = PAGE_BYTES >>> PAGE_BITS;
  private static final int MAX_PAGES = 1 << (31 - PAGE_BITS);
  private static final int FINE_BYTES_MAX = 256;
  private static final int CACHE_LINE_BYTES = 64;

  /// What a cell with its own array takes in `ownHandles` and `ownArrays`, at most.
  private static final int HANDLE_BYTES = 12;

  /// A page and the cells in it. Free cells are a list through their own first four bytes.
  private static final class Page {
    final int number;
    final int cellBytes;
    int live;

    /// One more than the offset of the first free cell, or 0 if none was given back.
    int firstFree;

    /// Where the part begins that was never handed out.
    int fresh;

    /// Whether [ByteArena#evacuate(int)] moves its cells to other pages.
    boolean isDraining;

    Page next;
    Page previous;

    Page(int number, int cellBytes) {
      this.number = number;
      this.cellBytes = cellBytes;
    }

    boolean hasRoom() {
      return firstFree != 0 || fresh + cellBytes <= PAGE_BYTES;
    }
  }

  /// Follows the cells that have an array of their own. The final server sends these in place.
  public interface LargeCellListener {
    LargeCellListener NONE = new LargeCellListener() {};

    default void allocated(byte[] array) {}

    /// Called before the array's content changes.
    default void changing(byte[] array) {}

    /// Called before the array can be reused.
    default void freeing(byte[] array) {}
  }

  private final ArrayPool pool;
  private final LargeCellListener listener;
  private byte[][] bytes = new byte[4][];
  private Page[] pages = new Page[4];

  /// The cell size of each page. A lookup reads it here, because this array stays in the CPU cache.
  private short[] cellSizes = new short[4];

  private int highestPage;
  private int[] freePages = new int[4];
  private int freePageCount;

  /// The first page with room for each class of sizes.
  private final Page[] roomy = new Page[sizeClass(CELL_BYTES_MAX) + 1];

  private final Records ownHandles;
  private final ObjectColumn<byte[]> ownArrays = new ObjectColumn<>();

  private int pagesMax = MAX_PAGES - 1;
  private int cellsMax = Integer.MAX_VALUE;
  private long cells;
  private long usedBytes;
  private long reservedBytes;

  /// The headers of the pages, and their ends that are too short for a cell.
  private long unusableBytes;

  /// An arena by itself.
  public ByteArena() {
    this(ArrayPool.ofFew());
  }

  /// @param pool where pages come from and go back to; may be shared with others of the same thread
  public ByteArena(ArrayPool pool) {
    this(pool, LargeCellListener.NONE);
  }

  /// As [#ByteArena(ArrayPool)], with a listener.
  public ByteArena(ArrayPool pool, LargeCellListener listener) {
    this.pool = pool;
    this.listener = listener;
    this.ownHandles = new Records(1, pool);
  }

  /// Lowers the limits that follow from `int` addresses, so that a test can reach them.
  public void setLimits(int pageCount, int cellCount) {
    pagesMax = Math.min(pageCount, MAX_PAGES - 1);
    cellsMax = cellCount;
  }

  /// How many cells are in use.
  public long cells() {
    return cells;
  }

  /// How many cells are sure to fit, whatever their sizes.
  public int cellsMax() {
    return cellsMax;
  }

  /// Announces a write to a cell.
  void changing(int address) {
    if (address < NOWHERE) {
      listener.changing(array(address));
    }
  }

  /// Where pages come from and go back to.
  ArrayPool pool() {
    return pool;
  }

  /// Bytes in cells that are in use, as large as they really are.
  public long usedBytes() {
    return usedBytes;
  }

  /// Bytes that the arena holds on the heap: pages and large cells, and all that waits in its pool.
  public long reservedBytes() {
    return reservedBytes + pool.waitingBytes();
  }

  /// Takes a cell into use. What is in it is undefined.
  ///
  /// @param size in bytes, at least 1
  /// @return its address, never [#NOWHERE]
  /// @throws IllegalStateException if no address is left, which takes [#cellsMax()] cells
  public int allocate(int size) {
    if (size > CELL_BYTES_MAX) {
      return allocateOwn(size);
    }
    int sizeClass = sizeClass(cellBytes(size));
    Page page = roomy[sizeClass];
    if (page == null) {
      if (freePageCount == 0 && highestPage >= pagesMax) {
        return allocateOwn(cellBytes(size));
      }
      page = newPage(cellBytes(size));
      link(page, sizeClass);
    }
    int offset;
    if (page.firstFree != 0) {
      offset = page.firstFree - 1;
      page.firstFree = Bits.getInt(bytes[page.number], offset);
    } else {
      offset = page.fresh;
      page.fresh += page.cellBytes;
    }
    page.live++;
    cells++;
    usedBytes += page.cellBytes;
    if (!page.hasRoom()) {
      unlink(page, sizeClass);
    }
    return page.number << PAGE_BITS | offset / page.cellBytes;
  }

  /// Gives a cell back.
  public void free(int address) {
    if (address <= NOWHERE) {
      freeOwn(address);
      return;
    }
    Page page = pages[address >>> PAGE_BITS];
    int sizeClass = sizeClass(page.cellBytes);
    boolean wasFull = !page.hasRoom();
    int offset = offset(address);
    Bits.setInt(bytes[page.number], offset, page.firstFree);
    page.firstFree = offset + 1;
    page.live--;
    cells--;
    usedBytes -= page.cellBytes;
    if (wasFull) {
      link(page, sizeClass);
    }
    if (page.live == 0) {
      unlink(page, sizeClass);
      releasePage(page);
    }
  }

  /// Returns the bytes of the free cells, apart from the page that each size is filling.
  long strandedBytes() {
    long bytes = reservedBytes - unusableBytes - usedBytes;
    for (Page page : roomy) {
      bytes -= page == null ? 0 : (PAGE_BYTES / page.cellBytes - page.live) * page.cellBytes;
    }
    return bytes;
  }

  /// Chooses the pages that [#evacuate(int)] empties: for each size, as many as its free cells add
  /// up to, and one for the remainder. They are the last on the list, so they are filled last.
  void choosePagesToDrain() {
    for (Page first : roomy) {
      long live = 0;
      for (Page page = first; page != null; page = page.next) {
        live += page.live;
      }
      for (Page page = first; page != null; page = page.next) {
        live -= PAGE_BYTES / page.cellBytes;
        page.isDraining = live < 0;
      }
    }
  }

  /// Moves a cell to the page that its size is filling, if its own page was chosen by
  /// [#choosePagesToDrain()]. This never takes a new page.
  ///
  /// @return the cell's address afterwards
  int evacuate(int address) {
    Page page = address > NOWHERE ? pages[address >>> PAGE_BITS] : null;
    if (page == null || !page.isDraining || page == roomy[sizeClass(page.cellBytes)]) {
      return address;
    }
    int moved = allocate(page.cellBytes);
    System.arraycopy(array(address), offset(address), array(moved), offset(moved), page.cellBytes);
    free(address);
    return moved;
  }

  /// The array in which a cell lies.
  public byte[] array(int address) {
    return address > 0 ? bytes[address >>> PAGE_BITS] : ownArray(address);
  }

  /// Where in its array a cell begins.
  public int offset(int address) {
    return address > 0 ? (address & CELL_MASK) * cellSizes[address >>> PAGE_BITS] : 0;
  }

  /// Reads a byte of each of the cell's first two cache lines, so that memory is on its way.
  ///
  /// @return a number that means nothing
  int touch(int address) {
    byte[] array = array(address);
    int at = offset(address);
    return array[at] + array[Math.min(at + CACHE_LINE_BYTES - 1, array.length - 1)];
  }

  /// How many bytes a cell really has: at least what was asked for.
  public int capacity(int address) {
    return address > 0 ? cellSizes[address >>> PAGE_BITS] : ownArray(address).length;
  }

  /// What [#usedBytes()] counts for a cell.
  public int costBytes(int address) {
    return address > 0 ? cellSizes[address >>> PAGE_BITS] : ownCost(ownArray(address));
  }

  /// The handle is negligible for a large cell, but not for a small one.
  private static int ownCost(byte[] array) {
    return (int) ArrayPool.costBytes(array) + (array.length > CELL_BYTES_MAX ? 0 : HANDLE_BYTES);
  }

  private byte[] ownArray(int address) {
    if (address == NOWHERE) {
      throw new IllegalArgumentException("address 0: this table has no entry with that handle");
    }
    return ownArrays.get(-address);
  }

  /// The bytes that a cell of at least `size` bytes gets.
  static int cellBytes(int size) {
    if (size <= FINE_BYTES_MAX) {
      return Math.max(CELL_BYTES_MIN, (size + 3) & ~3);
    }
    int step = Integer.highestOneBit(size - 1) >>> 3;
    return (size + step - 1) & -step;
  }

  private static int sizeClass(int size) {
    if (size <= FINE_BYTES_MAX) {
      return (size + 3) >>> 2;
    }
    int power = 31 - Integer.numberOfLeadingZeros(size - 1);
    int eighth = (size - 1) >>> (power - 3) & 7;
    return FINE_BYTES_MAX / 4 + (power - 8) * 8 + eighth + 1;
  }

  private Page newPage(int cellBytes) {
    // First what may fail: the heap may be full.
    byte[] array = pool.takeBytes(PAGE_BYTES);
    reservedBytes += ArrayPool.costBytes(array);
    unusableBytes += unusableBytes(array, cellBytes);
    int number = freePageCount > 0 ? freePages[--freePageCount] : ++highestPage;
    if (number >= pages.length) {
      int length = Math.min(MAX_PAGES, pages.length * 2);
      pages = Arrays.copyOf(pages, length);
      bytes = Arrays.copyOf(bytes, length);
      cellSizes = Arrays.copyOf(cellSizes, length);
      freePages = Arrays.copyOf(freePages, length);
    }
    Page page = new Page(number, cellBytes);
    pages[number] = page;
    bytes[number] = array;
    cellSizes[number] = (short) cellBytes;
    return page;
  }

  private static long unusableBytes(byte[] page, int cellBytes) {
    return ArrayPool.costBytes(page) - PAGE_BYTES + PAGE_BYTES % cellBytes;
  }

  private void releasePage(Page page) {
    unusableBytes -= unusableBytes(bytes[page.number], page.cellBytes);
    reservedBytes -= ArrayPool.costBytes(bytes[page.number]);
    pool.give(bytes[page.number]);
    pages[page.number] = null;
    bytes[page.number] = null;
    freePages[freePageCount++] = page.number;
  }

  private void link(Page page, int sizeClass) {
    page.previous = null;
    page.next = roomy[sizeClass];
    if (page.next != null) {
      page.next.previous = page;
    }
    roomy[sizeClass] = page;
  }

  private void unlink(Page page, int sizeClass) {
    if (page.previous != null) {
      page.previous.next = page.next;
    } else {
      roomy[sizeClass] = page.next;
    }
    if (page.next != null) {
      page.next.previous = page.previous;
    }
    page.next = null;
    page.previous = null;
    page.isDraining = false;
  }

  private int allocateOwn(int size) {
    if (cells >= cellsMax) {
      throw new IllegalStateException("more than " + cellsMax + " keys and elements");
    }
    // The pool has no small arrays.
    byte[] array = size > CELL_BYTES_MAX ? pool.takeBytes(size) : new byte[size];
    int handle = ownHandles.allocate();
    ownArrays.set(handle, array);
    listener.allocated(array);
    cells++;
    usedBytes += ownCost(array);
    reservedBytes += ownCost(array);
    return -handle;
  }

  private void freeOwn(int address) {
    byte[] array = ownArray(address);
    listener.freeing(array);
    cells--;
    usedBytes -= ownCost(array);
    reservedBytes -= ownCost(array);
    if (array.length > CELL_BYTES_MAX) {
      pool.give(array);
    }
    ownArrays.set(-address, null);
    ownHandles.free(-address);
  }

  @Override
  public String toString() {
    return "ByteArena[cells=" + cells + ", usedBytes=" + usedBytes + "]";
  }
}
