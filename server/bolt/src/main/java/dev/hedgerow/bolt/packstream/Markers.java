package dev.hedgerow.bolt.packstream;

/**
 * The first bytes of values, and the tags of structures. A size class has consecutive markers for
 * sizes of 8, 16 and 32 bits.
 */
final class Markers {
    static final int TINY_STRING = 0x80;
    static final int TINY_LIST = 0x90;
    static final int TINY_MAP = 0xA0;
    static final int STRUCTURE = 0xB0;
    static final int NULL = 0xC0;
    static final int FLOAT = 0xC1;
    static final int FALSE = 0xC2;
    static final int TRUE = 0xC3;
    static final int INTEGER = 0xC8;
    static final int BYTES = 0xCC;
    static final int STRING = 0xD0;
    static final int LIST = 0xD4;
    static final int MAP = 0xD8;

    static final int NODE = 'N';
    static final int RELATIONSHIP = 'R';
    static final int UNBOUND_RELATIONSHIP = 'r';
    static final int PATH = 'P';
    static final int DATE = 'D';
    static final int TIME = 'T';
    static final int LOCAL_TIME = 't';
    static final int DATE_TIME = 'I';
    static final int DATE_TIME_ZONE_ID = 'i';
    static final int LOCAL_DATE_TIME = 'd';
    static final int DURATION = 'E';
    static final int POINT_2D = 'X';
    static final int POINT_3D = 'Y';

    private Markers() {}
}
